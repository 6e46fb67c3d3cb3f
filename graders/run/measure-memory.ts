import { setImmediate } from "node:timers/promises";
import type { Memory } from "../harness/define-bench.ts";
import { median } from "../judge/statistics.ts";
import type { Sides } from "./measure-workload.ts";

const WARM_UPS = 3;
const FEWEST_READINGS = 3;
const MOST_READINGS = 10;
/** As shares of the limit: how close readings must be to each other, and how far from the limit. */
const AGREEMENT = 0.01;
const MARGIN = 0.1;
/** The second takes what finalizers and weak references of the first let go. */
const COLLECTIONS = 2;

/** Bytes an element that each side retains. */
export interface Weight {
  readonly attemptBytes: number;
  readonly referenceBytes: number;
}

/**
 * Weighs what a filled structure keeps alive: the median of several readings, as the engine's own
 * caches come and go, less what the same procedure finds for a structure of nothing.
 * `onRound` is called before each fill.
 */
export async function measureMemory(
  memory: Memory<object>,
  sides: Sides,
  onRound: () => void = () => {},
): Promise<Weight> {
  const nothing = await weigh(() => ({}), memory, onRound);
  const attempt = await weigh(() => memory.fill(sides.attempt), memory, onRound);
  const reference = await weigh(() => memory.fill(sides.reference), memory, onRound);
  return { attemptBytes: attempt - nothing, referenceBytes: reference - nothing };
}

async function weigh(
  fill: () => unknown,
  { elements, maxBytes }: Memory<object>,
  onRound: () => void,
): Promise<number> {
  for (let i = 0; i < WARM_UPS; i += 1) {
    onRound();
    fill();
  }
  const readings: number[] = [];
  while (readings.length < MOST_READINGS && !isSettled(readings, maxBytes)) {
    onRound();
    const before = await retainedBytes();
    const kept = [fill()];
    const after = await retainedBytes();
    readings.push((after - before) / elements);
    // Alive until here: the collector may take what is not used again.
    kept.length = 0;
  }
  return median(readings);
}

/** Whether most readings agree, so far from the limit that more would not change the verdict. */
export function isSettled(readings: readonly number[], limit: number): boolean {
  if (readings.length < FEWEST_READINGS) return false;
  const middle = median(readings);
  const agreeing = readings.filter((bytes) => Math.abs(bytes - middle) <= AGREEMENT * limit).length;
  const isClear = Math.abs(middle - limit) > MARGIN * limit;
  return isClear && agreeing >= FEWEST_READINGS && 2 * agreeing > readings.length;
}

async function retainedBytes(): Promise<number> {
  const { gc } = globalThis;
  if (gc === undefined) throw new Error("start node with --expose-gc");
  for (let i = 0; i < COLLECTIONS; i += 1) {
    await setImmediate();
    // Without arguments: to Node 20 whatever is passed means a collection of the young only.
    gc();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
