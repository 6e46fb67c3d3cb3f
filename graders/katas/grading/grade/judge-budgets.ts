import { existsSync } from "node:fs";
import type { BudgetResult } from "../../../model/grade-report.ts";
import type { Kata } from "../../../model/kata.ts";
import { isClearlyWithin } from "../judge/first-look.ts";
import { confirmBudget } from "../judge/judge-ratio.ts";
import type { BudgetMeasurement, BudgetProgress } from "../run/bench-log.ts";
import { measureBudgets, type MeasureOptions } from "../run/measure-budgets.ts";
import { judgeMeasurement } from "./judge-measurement.ts";

/**
 * Measures and judges the budgets of an accepted attempt: time, growth and counts, then memory
 * unless the attempt is already over a limit. An over-limit or inconclusive result counts only if a
 * second, fresh process agrees. With a spare core, memory is measured while the rest is timed.
 * @throws KataError `content-broken` when the bench itself cannot be read.
 */
export async function judgeBudgets(
  kata: Kata,
  attemptFile: string,
  { hasSpareCore = false, ...options }: MeasureOptions & { readonly hasSpareCore?: boolean } = {},
): Promise<BudgetResult[]> {
  // A system has acts instead.
  if (!existsSync(kata.paths.bench)) return [];
  const stopMemory = new AbortController();
  const signal = AbortSignal.any([stopMemory.signal, options.signal ?? stopMemory.signal]);
  let memoryRun: Promise<BudgetResult[]> | undefined;
  const memoryVerdicts = (): Promise<BudgetResult[]> =>
    (memoryRun ??= judgeTwice(kata, attemptFile, "memory", { ...options, signal }));
  const onProgress = (progress: BudgetProgress): void => {
    // A failure surfaces where the result is awaited.
    if (hasSpareCore && progress.kind === "declared" && progress.budgets.some(isMemory))
      memoryVerdicts().catch(() => {});
    options.onProgress?.(progress);
  };
  try {
    const timed = await judgeTwice(kata, attemptFile, "time", { ...options, onProgress });
    const awaitsMemory = timed.some((it) => isMemory(it) && it.outcome !== "not-measured");
    if (!awaitsMemory || timed.some(({ outcome }) => outcome === "over")) return timed;
    return withMemoryResults(timed, await memoryVerdicts());
  } finally {
    stopMemory.abort();
    await memoryRun?.catch(() => {});
  }
}

function isMemory({ kind }: Pick<BudgetResult, "kind">): boolean {
  return kind === "memory";
}

function withMemoryResults(
  timed: readonly BudgetResult[],
  memoryResults: readonly BudgetResult[],
): BudgetResult[] {
  return timed.map((result) => {
    return memoryResults.find(({ id, kind }) => id === result.id && kind === "memory") ?? result;
  });
}

/**
 * Judges budgets that are expected to be over their limit. Any that are not get a second
 * measurement in a fresh process, because a burst of load can hide a cost.
 */
export async function judgeExcess(
  kata: Kata,
  attemptFile: string,
  options: MeasureOptions = {},
): Promise<BudgetResult[]> {
  const first = await judgeOnce(kata, attemptFile, options);
  const missed = first.filter(({ outcome }) => outcome !== "over").map(({ id }) => id);
  if (missed.length === 0 || options.signal?.aborted === true) return first;
  const second = await judgeOnce(kata, attemptFile, { ...options, only: missed });
  return first.map((result) => second.find(({ id }) => id === result.id) ?? result);
}

async function judgeOnce(
  kata: Kata,
  attemptFile: string,
  options: MeasureOptions,
): Promise<BudgetResult[]> {
  const measure = async (measures: "time" | "memory"): Promise<BudgetResult[]> =>
    judgeMeasurement(kata, measures, await measureAsNeeded(kata, attemptFile, measures, options));
  const timed = await measure("time");
  return timed.some(isMemory) ? withMemoryResults(timed, await measure("memory")) : timed;
}

/** Judges only the memory budgets, measuring each once. No property can check memory use. */
export async function judgeMemoryBudgets(
  kata: Kata,
  attemptFile: string,
  options: MeasureOptions = {},
): Promise<BudgetResult[]> {
  if (!existsSync(kata.paths.bench)) return [];
  const measurement = await measureBudgets(kata, attemptFile, "memory", options);
  return judgeMeasurement(kata, "memory", measurement).filter(({ kind }) => kind === "memory");
}

async function judgeTwice(
  kata: Kata,
  attemptFile: string,
  measures: "time" | "memory",
  options: MeasureOptions,
): Promise<BudgetResult[]> {
  const measurement = await measureAsNeeded(kata, attemptFile, measures, options);
  const first = judgeMeasurement(kata, measures, measurement);
  // Do not wait again for a process that already timed out on a busy machine.
  const givesUp = options.signal?.aborted === true || measurement.process.doubt !== undefined;
  if (givesUp || !first.some(needsConfirmation)) return first;
  const repeated = await measureBudgets(kata, attemptFile, measures, options);
  const second = new Map(
    judgeMeasurement(kata, measures, repeated).map((result) => [result.id, result]),
  );
  return first.map((result) => {
    const again = second.get(result.id);
    return needsConfirmation(result) && again !== undefined ? confirmBudget(result, again) : result;
  });
}

/** Takes a first look, and measures in full only if that leaves time or growth in doubt. */
async function measureAsNeeded(
  kata: Kata,
  attemptFile: string,
  measures: "time" | "memory",
  options: MeasureOptions,
): Promise<BudgetMeasurement> {
  const look = await measureBudgets(kata, attemptFile, measures, { ...options, isFirstLook: true });
  const isInDoubt = judgeMeasurement(kata, measures, look)
    .filter(({ id, kind }) => (kind === "time" || kind === "growth") && look.measured.has(id))
    .some((result) => !isClearlyWithin(result));
  return isInDoubt ? await measureBudgets(kata, attemptFile, measures, options) : look;
}

function needsConfirmation({ outcome }: BudgetResult): boolean {
  return outcome === "over" || outcome === "inconclusive";
}
