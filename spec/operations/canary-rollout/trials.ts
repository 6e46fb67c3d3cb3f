/** Tries a plan on releases whose requests fail at random, and judges only how they end. */
import { fail, stringify, withChart } from "kata/harness";
import { SeededRandom, VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/operations/canary-rollout/stub.ts";

const MINUTE_MS = 60_000;
const RELEASES = 40;
const MAX_MISSES = 2;
const OUTAGE_ERROR_RATE = 0.2;

interface Outcome {
  /** The canary's percentage at the start, and after each minute. */
  readonly shares: number[];
  /** The requests that it got while it was broken. */
  readonly failed: number;
}

export interface Story {
  readonly version: string;
  readonly errorFactor?: number;
  readonly isBroken?: (minute: number, percent: number) => boolean;
  readonly isOutage?: (minute: number) => boolean;
  readonly goal: string;
  readonly isMet: (outcome: Outcome) => boolean;
}

export function judgePlan(
  { Rollout, planRollout }: typeof Stub,
  service: Stub.Service,
  stories: readonly Story[],
): void {
  const plan = planRollout({ ...service });
  const random = new SeededRandom(1);

  const release = ({ errorFactor = 1, isBroken, isOutage }: Story): Outcome => {
    const clock = new VirtualClock();
    const rollout = new Rollout({ ...plan, stages: [...plan.stages], clock });
    const shares = [plan.stages[0]!];
    let failed = 0;
    for (let minute = 1; minute <= service.deadlineMinutes; minute += 1) {
      const percent = shares.at(-1)!;
      if (!(percent > 0 && percent < 100)) break;
      const requests = Math.round((service.requestsPerMinute * percent) / 100);
      const rate = isOutage?.(minute) ? OUTAGE_ERROR_RATE : service.errorRate;
      const isDown = isBroken?.(minute, percent) ?? false;
      if (isDown) failed += requests;
      const stable = serve(service.requestsPerMinute - requests, rate, random);
      const canary = serve(requests, isDown ? 1 : rate * errorFactor, random);
      clock.advance(MINUTE_MS);
      shares.push(rollout.tick(stable, canary));
    }
    return { shares, failed };
  };

  for (const story of stories) {
    const misses = Array.from({ length: RELEASES }, () => release(story)).filter(
      (outcome) => !story.isMet(outcome),
    );
    if (misses.length <= MAX_MISSES) continue;
    withChart((plot) => {
      for (const [minute, yours] of misses[0]!.shares.entries())
        plot(minute * MINUTE_MS, "canary traffic, %", { yours });
      fail(
        `a version ${story.version}, under the plan ${stringify(plan)}`,
        story.goal,
        `${misses.length} of ${RELEASES} releases missed that; one ${describe(misses[0]!)}`,
      );
    });
  }
}

function describe({ shares, failed }: Outcome): string {
  const path = [...new Set(shares)].map((percent) => `${percent}%`).join(", ");
  const damage = failed > 0 ? `, and failed ${failed} requests` : "";
  return `went through ${path} by minute ${shares.length - 1}${damage}`;
}

/** Draws binomial errors: a few by the gaps between them, and many from the normal curve. */
function serve(requests: number, rate: number, random: SeededRandom): Stub.Counts {
  const mean = requests * rate;
  const logUniform = (): number => Math.log(1 - random.next());
  if (mean > 20) {
    const normal = Math.sqrt(-2 * logUniform()) * Math.cos(2 * Math.PI * random.next());
    const errors = Math.round(mean + normal * Math.sqrt(mean * (1 - rate)));
    return { requests, errors: Math.max(0, errors) };
  }
  const gap = (): number => 1 + Math.floor(logUniform() / Math.log1p(-rate));
  let errors = 0;
  for (let at = gap(); at <= requests; at += gap()) errors += 1;
  return { requests, errors };
}
