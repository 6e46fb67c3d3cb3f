import type {
  Counts,
  Plan,
  RolloutOptions,
  Service,
} from "../../../katas/operations/canary-rollout/stub.ts";

const MINUTE_MS = 60_000;
const NONE: Counts = { requests: 0, errors: 0 };

/*
 * Idea: each stage is an experiment, with the stable version as its control group. It can fail as
 * soon as there is evidence, but passing takes time as well.
 *
 * Cost: four counts, however long the rollout takes.
 * Invariant: both versions' counts cover the same time, at one split of the traffic.
 */
export class Rollout {
  readonly #options: RolloutOptions;
  #percent: number;
  #sinceMs: number;
  #stable = NONE;
  #canary = NONE;

  constructor(options: RolloutOptions) {
    const { clock, stages, bakeMs, minRequests, maxErrorDelta, maxZ } = options;
    const isAscending = [...stages, 100].every((percent, i) => percent > (stages[i - 1] ?? 0));
    requireRange("stages", stages.length > 0 && isAscending);
    requireRange("a limit", minRequests >= 1 && Math.min(bakeMs, maxErrorDelta, maxZ) >= 0);
    this.#options = { ...options, stages: [...stages] };
    this.#percent = stages[0]!;
    this.#sinceMs = clock.now();
  }

  tick(stable: Counts, canary: Counts): number {
    requireRange("a count", isValid(stable) && isValid(canary));
    if (this.#percent === 0 || this.#percent === 100) return this.#percent;
    const { clock, stages, bakeMs, minRequests } = this.#options;
    this.#stable = add(this.#stable, stable);
    this.#canary = add(this.#canary, canary);
    if (Math.min(this.#stable.requests, this.#canary.requests) < minRequests) return this.#percent;

    if (this.#isWorse(this.#stable, this.#canary)) {
      this.#percent = 0;
    } else if (clock.now() - this.#sinceMs >= bakeMs) {
      this.#percent = stages.find((percent) => percent > this.#percent) ?? 100;
      this.#sinceMs = clock.now();
      this.#stable = this.#canary = NONE;
    }
    return this.#percent;
  }

  #isWorse(stable: Counts, canary: Counts): boolean {
    const { maxErrorDelta, maxZ } = this.#options;
    const delta = errorRate(canary) - errorRate(stable);
    const pooled = errorRate(add(stable, canary));
    const variance = pooled * (1 - pooled) * (1 / stable.requests + 1 / canary.requests);
    return delta > maxErrorDelta && delta > maxZ * Math.sqrt(variance);
  }
}

/** The first stage limits the damage, the second tries some load, and the last gathers evidence. */
export function planRollout(service: Service): Plan {
  const { requestsPerMinute, errorRate: usualRate, maxFailedRequests, deadlineMinutes } = service;
  // Half of the budget pays for minRequests, and half for the minute until the next tick.
  const affordablePercent = (100 * (maxFailedRequests / 2)) / requestsPerMinute;
  const stages = [Math.min(affordablePercent, 5), 10, 50];
  return {
    stages,
    // A third of the deadline outlasts any slow fault. Stages end only at ticks, so round down.
    bakeMs: Math.floor(deadlineMinutes / stages.length) * MINUTE_MS,
    minRequests: 500,
    // Between a harmless tenth more errors and a harmful doubling.
    maxErrorDelta: usualRate / 2,
    // Chance gets another try at every tick.
    maxZ: 5,
  };
}

function add(a: Counts, b: Counts): Counts {
  return { requests: a.requests + b.requests, errors: a.errors + b.errors };
}

function errorRate({ requests, errors }: Counts): number {
  return errors / requests;
}

function isValid({ requests, errors }: Counts): boolean {
  return [requests, errors].every(Number.isInteger) && errors >= 0 && errors <= requests;
}

function requireRange(name: string, isInRange: boolean): void {
  if (!isInRange) throw new RangeError(`${name} is out of range`);
}
