import { setImmediate } from "node:timers/promises";
import type { Memory } from "../../harness/define-bench.ts";
import { median } from "../judge/statistics.ts";
import type { Sides } from "./measure-workload.ts";

const WARM_UPS = 3;
const MIN_READINGS = 3;
const MAX_READINGS = 10;
/**
 * As fractions of the limit: how close readings must be to each other, and how far from the limit.
 */
const AGREEMENT = 0.01;
const MARGIN = 0.1;
/** The second collection frees what the first released through finalizers and weak references. */
const COLLECTIONS = 2;

/** The bytes per element that each side retains. */
export interface MemoryUsage {
  readonly attemptBytes: number;
  readonly referenceBytes: number;
}

/**
 * Measures the memory that a filled structure retains. It takes the median of several readings,
 * because V8's own caches fluctuate, and subtracts the same measurement for an empty object.
 * `onRound` is called before each fill.
 */
export async function measureMemory(
  memory: Memory<object>,
  sides: Sides,
  onRound: () => void = () => {},
): Promise<MemoryUsage> {
  const baseline = await bytesPerElement(() => ({}), memory, onRound);
  const attempt = await bytesPerElement(() => memory.fill(sides.attempt), memory, onRound);
  const reference = await bytesPerElement(() => memory.fill(sides.reference), memory, onRound);
  return { attemptBytes: attempt - baseline, referenceBytes: reference - baseline };
}

async function bytesPerElement(
  fill: () => unknown,
  { elements, maxBytes }: Memory<object>,
  onRound: () => void,
): Promise<number> {
  for (let i = 0; i < WARM_UPS; i += 1) {
    onRound();
    await fillInto([], fill);
  }
  const readings: number[] = [];
  while (readings.length < MAX_READINGS && !isSettled(readings, maxBytes)) {
    onRound();
    const before = await retainedBytes();
    const retained: unknown[] = [];
    await fillInto(retained, fill);
    const after = await retainedBytes();
    readings.push((after - before) / elements);
    // Keeps it alive until here: the collector may free a value after its last use.
    retained.length = 0;
  }
  return median(readings);
}

/** A function of its own, because an async function may keep a value that it has awaited. */
async function fillInto(retained: unknown[], fill: () => unknown): Promise<void> {
  retained.push(await fill());
}

/** Whether most readings agree and are far enough from the limit that more would change nothing. */
export function isSettled(readings: readonly number[], limit: number): boolean {
  if (readings.length < MIN_READINGS) return false;
  const middle = median(readings);
  const agreeing = readings.filter((bytes) => Math.abs(bytes - middle) <= AGREEMENT * limit).length;
  const isClear = Math.abs(middle - limit) > MARGIN * limit;
  return isClear && agreeing >= MIN_READINGS && 2 * agreeing > readings.length;
}

async function retainedBytes(): Promise<number> {
  const { gc } = globalThis;
  if (gc === undefined) throw new Error("start node with --expose-gc");
  for (let i = 0; i < COLLECTIONS; i += 1) {
    await setImmediate();
    // Pass no arguments: Node 20 treats any argument as a request for a minor collection.
    gc();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
