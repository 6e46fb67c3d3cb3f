import { readdirSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { KataError } from "../model/kata-error.ts";
import type { ClassState } from "./class-state.ts";
import { finalReport, ResultsFolder, finalSheetGrade } from "./results-folder.ts";
import { earlierKeys } from "./sheets/earlier-grades.ts";
import type { SheetGrade } from "./sheets/sheet-grade.ts";

/** The fields that shards must agree on, and how an error describes each. */
const SHARED = [
  ["katas", "katas or specs, or design problems, assumptions or overrides"],
  ["hasBudgets", "--no-budget options"],
  ["freshSeed", "submissions or seeds"],
  ["students", "submissions or reference solutions"],
] as const;

/** The folder and its subfolders, wherever they contain results. @throws KataError `no-results` */
export function shardsIn(folder: string): ResultsFolder[] {
  const found = [folder, ...subfolders(folder)]
    .map((path) => new ResultsFolder(path))
    .filter(({ hasState }) => hasState);
  if (found.length > 0) return found;
  throw new KataError("no-results", { folder, why: "there is no state/class.json in it" });
}

/** The class state that all shards share. @throws KataError `shards-differ` */
export function commonState([first, ...others]: readonly [
  ResultsFolder,
  ...ResultsFolder[],
]): ClassState {
  const state = first.readState();
  const earlierTasks = new Map(state.earlierTasks?.map((task) => [task.specHash, task]));
  for (const other of others) {
    const theirs = other.readState();
    const [, what] = SHARED.find(([part]) => !isDeepStrictEqual(state[part], theirs[part])) ?? [];
    if (what !== undefined)
      throw new KataError("shards-differ", { one: first.path, other: other.path, what });
    for (const task of theirs.earlierTasks ?? []) earlierTasks.set(task.specHash, task);
  }
  return { ...state, earlierTasks: [...earlierTasks.values()] };
}

/** Copies the grades that `target` lacks. */
export function mergeShards(
  state: ClassState,
  shards: readonly ResultsFolder[],
  target: ResultsFolder,
): void {
  const keys = state.students
    .flatMap(({ attempts }) => Object.values(attempts))
    .flatMap((attempt) => ("key" in attempt ? attempt.key : []));
  for (const key of new Set(keys)) {
    const sheet = mergeSheet(key, shards, target);
    const earlier = sheet
      ? state.katas.flatMap((task) => earlierKeys(state, task, sheet.text))
      : [];
    for (const grade of earlier) mergeSheet(grade.key, shards, target);
    for (const stage of ["properties", "full"] as const) {
      if (finalReport(target.readOutcome(key, stage)) !== undefined) continue;
      const outcomes = shards.flatMap((shard) => shard.readOutcome(key, stage) ?? []);
      const best = outcomes.find(finalReport) ?? outcomes[0];
      if (best !== undefined) target.writeOutcome(key, stage, best);
    }
  }
}

/** Copies a worksheet's outcome unless `target` has its grade, and returns the grade. */
function mergeSheet(
  key: string,
  shards: readonly ResultsFolder[],
  target: ResultsFolder,
): SheetGrade | undefined {
  const stored = finalSheetGrade(target.readSheetOutcome(key));
  if (stored !== undefined) return stored;
  const outcomes = shards.flatMap((shard) => shard.readSheetOutcome(key) ?? []);
  const best = outcomes.find(finalSheetGrade) ?? outcomes[0];
  if (best !== undefined) target.writeSheetOutcome(key, best);
  return finalSheetGrade(best);
}

function subfolders(folder: string): string[] {
  try {
    return readdirSync(folder)
      .sort()
      .map((name) => join(folder, name));
  } catch {
    return [];
  }
}
