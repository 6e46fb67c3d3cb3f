/** @design The rollout as a generator that pauses for each tick, and a plan of four stages up to 30%. */
import type {
  Counts,
  Plan,
  RolloutOptions,
  Service,
} from "../../../../katas/operations/canary-rollout/stub.ts";

type Run = Generator<number, never, [Counts, Counts]>;

export class Rollout {
  readonly #run: Run;

  constructor(options: RolloutOptions) {
    const { stages, bakeMs, minRequests, maxErrorDelta, maxZ } = options;
    const isAscending = stages[0]! > 0 && stages.every((it, i) => it < (stages[i + 1] ?? 100));
    if (!isAscending || ![bakeMs, minRequests - 1, maxErrorDelta, maxZ].every((n) => n >= 0))
      throw new RangeError("an option is out of range");
    this.#run = run({ ...options, stages: [...stages] });
    this.#run.next();
  }

  tick(stable: Counts, canary: Counts): number {
    const counts = [stable, canary].flatMap(({ requests, errors }) => [errors, requests - errors]);
    if (!counts.every((n) => Number.isInteger(n) && n >= 0)) throw new RangeError("bad count");
    return this.#run.next([stable, canary]).value;
  }
}

function* run({ clock, stages, bakeMs, minRequests, maxErrorDelta, maxZ }: RolloutOptions): Run {
  for (const percent of stages) {
    const untilMs = clock.now() + bakeMs;
    let [n, m, stableErrors, canaryErrors] = [0, 0, 0, 0];
    for (;;) {
      const [stable, canary] = yield percent;
      n += stable.requests;
      m += canary.requests;
      stableErrors += stable.errors;
      canaryErrors += canary.errors;
      if (n < minRequests || m < minRequests) continue;
      const delta = canaryErrors / m - stableErrors / n;
      const p = (stableErrors + canaryErrors) / (n + m);
      const z = delta / Math.sqrt(p * (1 - p) * (1 / n + 1 / m));
      if (delta > maxErrorDelta && z > maxZ) for (;;) yield 0;
      if (clock.now() >= untilMs) break;
    }
  }
  for (;;) yield 100;
}

export function planRollout(service: Service): Plan {
  const first = Math.min(2, (100 * service.maxFailedRequests) / service.requestsPerMinute);
  return {
    stages: [first, 5, 15, 30],
    bakeMs: Math.floor(service.deadlineMinutes / 4) * 60_000,
    minRequests: 200,
    maxErrorDelta: 0.4 * service.errorRate,
    maxZ: 5,
  };
}
