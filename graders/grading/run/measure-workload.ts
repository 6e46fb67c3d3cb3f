import { performance } from "node:perf_hooks";
import { isAsyncFunction } from "node:util/types";
import { Bench as Stopwatch } from "tinybench";
import type { Workload } from "../../harness/define-bench.ts";
import { MIN_BLOCKS, judgeRatio } from "../judge/judge-ratio.ts";
import { median } from "../judge/statistics.ts";
import type { Steps } from "./steps.ts";
import { CPU_TICK_MS, cpuMs } from "./work-clock.ts";

const WARMER_CALLS = 30;
const WARMERS_MS = 100;
/** With 60 ms, identical code was sometimes compiled on one side only, giving a ratio of 1.3. */
const WARM_UP_MS = 150;
/** The target duration of one side of a block. A much slower side may take up to `MAX_BLOCK_MS`. */
const BLOCK_MS = 2;
const MAX_BLOCK_MS = 20;
const MAX_CALLS = 10_000;
/** Blocks and time before the interval is first checked, and blocks between later checks. */
const FIRST_CHECK_BLOCKS = 10;
const FIRST_CHECK_MS = 100;
const BLOCKS_BETWEEN_CHECKS = 5;
/** No new block starts after this long, unless there are too few for a verdict. */
const CAP_MS = 3_000;
const LOOK_WARM_UP_MS = 40;
const LOOK_BLOCKS = 7;
const LOOK_CAP_MS = 1_000;
/** The clock's resolution. Using it as a minimum keeps ratios positive. */
const CLOCK_RESOLUTION_MS = 1e-5;

// Captured before any untrusted code runs.
const now = performance.now.bind(performance);

export interface Sides {
  readonly attempt: object;
  readonly reference: object;
  /** Other correct implementations of the same interface. */
  readonly warmers: readonly object[];
}

export interface RatioSample {
  readonly ratios: number[];
  readonly attemptMs: number;
  readonly referenceMs: number;
  readonly ms: number;
}

/** One call of a timed function. It returns a promise only if it is declared `async`. */
export type Call = () => void | Promise<void>;
export interface Pair<T> {
  readonly attempt: T;
  readonly reference: T;
}

/**
 * Times attempt and reference in short alternating blocks and compares them within each block, so
 * that a busy machine slows both sides alike. It stops as soon as the verdict is clear.
 */
export function* measureWorkload(workload: Workload<object>, sides: Sides): Steps<RatioSample> {
  yield* pollute(workload, sides.warmers);
  return yield* sample(workload, sides, WARM_UP_MS, (ratios, elapsedMs) => {
    if (ratios.length >= MIN_BLOCKS && elapsedMs >= CAP_MS) return true;
    if (!isCheckDue(ratios.length) || elapsedMs < FIRST_CHECK_MS) return false;
    return judgeRatio({ ...workload, kind: "time" }, ratios).outcome !== "inconclusive";
  });
}

/** A few blocks after a short warm-up: enough to see that an attempt is far below its limit. */
export function lookAtWorkload(workload: Workload<object>, sides: Sides): Steps<RatioSample> {
  return sample(
    workload,
    sides,
    LOOK_WARM_UP_MS,
    (ratios, elapsedMs) => ratios.length >= LOOK_BLOCKS || elapsedMs >= LOOK_CAP_MS,
  );
}

function* sample(
  workload: Workload<object>,
  sides: Sides,
  warmUpMs: number,
  isEnough: (ratios: readonly number[], elapsedMs: number) => boolean,
): Steps<RatioSample> {
  const start = now();
  const calls: Pair<Call> = {
    attempt: yield* prepare(workload.setup, sides.attempt),
    reference: yield* prepare(workload.setup, sides.reference),
  };
  const iterations = chooseIterations(yield* warmUp(calls, warmUpMs));
  const ratios: number[] = [];
  const attemptMs: number[] = [];
  const referenceMs: number[] = [];
  const blocksStart = now();
  do {
    const block = yield* timeBlock(calls, iterations, ratios.length % 2 === 1);
    attemptMs.push(block.attempt);
    referenceMs.push(block.reference);
    ratios.push(block.attempt / block.reference);
  } while (!isEnough(ratios, now() - blocksStart));
  const ms = now() - start;
  return { ratios, attemptMs: median(attemptMs), referenceMs: median(referenceMs), ms };
}

/**
 * Runs other implementations through the workload first, so that the compiler does not specialize
 * the shared code for whichever side runs first.
 */
function* pollute(workload: Workload<object>, warmers: readonly object[]): Steps<void> {
  for (const warmer of warmers) {
    const call = yield* prepare(workload.setup, warmer);
    const end = now() + WARMERS_MS / warmers.length;
    for (let i = 0; i < WARMER_CALLS && (i === 0 || now() < end); i += 1) {
      const pending = call();
      if (pending !== undefined) yield pending;
    }
  }
}

/** The call returns no value, because tinybench would read a duration from a returned object. */
export function* prepare(setup: Workload<object>["setup"], subject: object): Steps<Call> {
  const timed = setup(subject);
  if (timed instanceof Promise) {
    const awaited = (yield timed) as Awaited<typeof timed>;
    return async () => {
      await awaited();
    };
  }
  return () => {
    timed();
  };
}

/**
 * Runs both sides in turn, each for at least half the time, and returns each side's fastest call in
 * ms. A fast side needs many calls to be compiled, however slow the other side is.
 */
export function* warmUp(calls: Pair<Call>, durationMs: number, clock = now): Steps<Pair<number>> {
  const fastest = { attempt: Infinity, reference: Infinity };
  const remainingMs = { attempt: durationMs / 2, reference: durationMs / 2 };
  do {
    for (const side of ["reference", "attempt"] as const) {
      if (remainingMs[side] <= 0) continue;
      const start = clock();
      const pending = calls[side]();
      if (pending !== undefined) yield pending;
      const elapsedMs = clock() - start;
      remainingMs[side] -= elapsedMs;
      fastest[side] = Math.min(fastest[side], elapsedMs);
    }
  } while (remainingMs.attempt > 0 || remainingMs.reference > 0);
  return fastest;
}

/** How many times a block calls each side. */
export function chooseIterations({ attempt, reference }: Pair<number>): Pair<number> {
  const wanted = Math.min(BLOCK_MS / reference, MAX_BLOCK_MS / attempt);
  const both = Math.min(Math.max(Math.round(wanted), 1), MAX_CALLS);
  if (attempt <= MAX_BLOCK_MS) return { attempt: both, reference: both };
  // A single call next to a long one is too noisy: it may or may not include a garbage collection.
  const more = Math.min(Math.max(Math.round(MAX_BLOCK_MS / reference), both), MAX_CALLS);
  return { attempt: both, reference: more };
}

/** The median time of one call of each side, in ms. */
export function* timeBlock(
  calls: Pair<Call>,
  iterations: Pair<number>,
  attemptFirst: boolean,
): Steps<Pair<number>> {
  const order = attemptFirst
    ? (["attempt", "reference"] as const)
    : (["reference", "attempt"] as const);
  const ms = { attempt: 0, reference: 0 };
  for (const side of order) ms[side] = yield* medianMs(calls[side], iterations[side]);
  return ms;
}

function* medianMs(call: Call, iterations: number): Steps<number> {
  const stopwatch = new Stopwatch({ time: 0, iterations, warmup: false, throws: true, now });
  const isAsync = isAsyncFunction(call);
  stopwatch.add("side", call, { async: isAsync });
  const usedMs = cpuMs();
  if (isAsync) yield stopwatch.run();
  else stopwatch.runSync();
  // On a busy machine a long call is always interrupted and a short one rarely, which no median evens out.
  const workedMs = (cpuMs() - usedMs + CPU_TICK_MS) / iterations;
  const result = stopwatch.getTask("side")?.result;
  if (result?.state !== "completed") throw new Error(`the block ended ${result?.state}`);
  return Math.max(Math.min(result.latency.p50, workedMs), CLOCK_RESOLUTION_MS);
}

function isCheckDue(blocks: number): boolean {
  return (
    blocks >= FIRST_CHECK_BLOCKS && (blocks - FIRST_CHECK_BLOCKS) % BLOCKS_BETWEEN_CHECKS === 0
  );
}
