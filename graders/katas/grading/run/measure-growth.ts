import type { GrowthPoint } from "../../../model/bench.ts";
import type { Growth, Timed } from "../../../harness/define-bench.ts";
import type { Steps } from "./steps.ts";
import { timeBlock, warmUp } from "./stopwatch.ts";
import { chooseIterations, prepare, type Sides } from "./timed-calls.ts";

const BLOCKS = 9;
const WARM_UP_MS = 20;
/** A call that takes longer than this has already shown its growth, so no larger size is tried. */
const MAX_CALL_MS = 300;
/** In a first look, no further block starts once the calls of a size have taken about this long. */
const LOOK_CAP_MS = 200;

/**
 * Times one call on each side at increasing sizes, in alternating blocks. It takes each side's best
 * time, because a busy machine can only add time.
 */
export function* measureGrowth(
  growth: Growth<object>,
  sides: Sides,
  isFirstLook = false,
): Steps<GrowthPoint[]> {
  const points: GrowthPoint[] = [];
  for (const size of growth.sizes) {
    const point = yield* measurePoint(growth, sides, size, isFirstLook ? LOOK_CAP_MS : Infinity);
    points.push(point);
    if (point.attemptMs > MAX_CALL_MS) break;
  }
  return points;
}

function* measurePoint(
  growth: Growth<object>,
  sides: Sides,
  size: number,
  capMs: number,
): Steps<GrowthPoint> {
  const setup = (subject: object): Timed => growth.setup(subject, size);
  const calls = {
    attempt: yield* prepare(setup, sides.attempt),
    reference: yield* prepare(setup, sides.reference),
  };
  const fastest = yield* warmUp(calls, WARM_UP_MS);
  let { attempt: attemptMs, reference: referenceMs } = fastest;
  const iterations = chooseIterations(fastest);
  const blockMs = attemptMs * iterations.attempt + referenceMs * iterations.reference;
  const blocks = Math.min(BLOCKS, Math.ceil(capMs / blockMs));
  // At least one block: unlike the warm-up, it leaves out the time spent waiting for a core.
  for (let block = 0; block < blocks && (block === 0 || attemptMs <= MAX_CALL_MS); block += 1) {
    const times = yield* timeBlock(calls, iterations, block % 2 === 1);
    attemptMs = Math.min(attemptMs, times.attempt);
    referenceMs = Math.min(referenceMs, times.reference);
  }
  return { size, attemptMs, referenceMs };
}
