import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { BUILT_IN, type ClassState, type ClassTask } from "../class-state.ts";
import { gradeKey } from "../plan-class.ts";
import { finalSheetGrade, type ResultsFolder } from "../results-folder.ts";
import type { SheetGrade } from "./sheet-grade.ts";

/*
 * An upgrade of kata changes a design problem's hash, and so the keys of its grades. A class remembers the earlier
 * hashes, so that an unchanged worksheet keeps the grade that its student may already have seen.
 */

const RuledReport = z.object({
  expectations: z.array(
    z.object({ id: z.string(), ruling: z.object({ ruling: z.string() }).optional() }),
  ),
});

/**
 * Computes `earlierTasks` for the run after `previous`. A regrade drops the earlier versions of the tasks that it
 * grades.
 */
export function earlierTasksAfter(
  previous: ClassState | undefined,
  tasks: readonly ClassTask[],
  isRegrade: boolean,
): ClassTask[] {
  const { katas = [] } = previous ?? {};
  const earlierTasks = previous === undefined ? [] : earlierTasksOf(previous);
  const replaced = katas.filter(({ specHash }) =>
    [...earlierTasks, ...tasks].every((task) => task.specHash !== specHash),
  );
  const remembered: ClassTask[] = [];
  for (const { design, ...task } of [...earlierTasks, ...replaced]) {
    const current = tasks.find(({ slug }) => slug === task.slug)?.design;
    if (design === undefined || (isRegrade && current !== undefined)) continue;
    // Results up to 0.6.0 have no `definitionHash`, so use `version` to detect whether the teacher edited the
    // problem.
    const isUnedited = current?.definitionHash === BUILT_IN || current?.version === design.version;
    const definitionHash =
      design.definitionHash ?? (isUnedited ? current?.definitionHash : undefined);
    remembered.push({ ...task, design: { ...design, definitionHash } });
  }
  return remembered;
}

/**
 * The earlier tasks whose grades still count. Up to kata 0.8.0, a teacher could change a class's edition of the rules,
 * which replaced its marks, so only those of the last edition count.
 */
function earlierTasksOf({ earlierTasks = [], katas }: ClassState): ClassTask[] {
  const lastEdition = (slug: string): number | undefined =>
    [...earlierTasks, ...katas].findLast(
      (it) => it.slug === slug && it.design?.edition !== undefined,
    )?.design?.edition;
  return earlierTasks.filter(
    ({ slug, design }) => design?.edition === undefined || design.edition === lastEdition(slug),
  );
}

/** A design problem as earlier runs with the same settings graded it, oldest first. */
export function earlierRuns(state: ClassState, task: ClassTask): ClassTask[] {
  return earlierTasksOf(state).filter((earlier) =>
    isDeepStrictEqual(termsOf(earlier), termsOf(task)),
  );
}

/** Which run gave a grade. The version is unknown for kata 0.8.0 and earlier. */
interface GradedBy {
  readonly specHash: string;
  readonly kataVersion: string | undefined;
}

/** The keys under which earlier runs with the same settings would have stored this worksheet's grade, oldest first. */
export function earlierKeys(
  state: ClassState,
  task: ClassTask,
  text: string,
): ({ key: string } & GradedBy)[] {
  const textHash = createHash("sha256").update(text).digest("hex");
  return earlierRuns(state, task).map(({ slug, specHash, design }) => ({
    key: gradeKey(slug, [specHash], textHash),
    specHash,
    kataVersion: design?.kataVersion,
  }));
}

/** The stored grade to use instead of `current`: the worksheet's oldest grade with the same settings and overrides. */
export function keptGrade(
  state: ClassState,
  task: ClassTask,
  current: SheetGrade,
  results: ResultsFolder,
): ({ sheet: SheetGrade } & GradedBy) | undefined {
  for (const { key, ...gradedBy } of earlierKeys(state, task, current.text)) {
    const sheet = finalSheetGrade(results.readSheetOutcome(key));
    if (sheet === undefined || sheet.status === "incomparable") continue;
    if (isDeepStrictEqual(rulingsOn(sheet), rulingsOn(current))) return { sheet, ...gradedBy };
  }
  return undefined;
}

/** The settings that the teacher chose for a design problem. */
function termsOf({ slug, design }: ClassTask): unknown[] {
  return [slug, design?.definitionHash, { ...design?.set }];
}

export function rulingsOn({ report }: SheetGrade): Map<string, string> {
  const rulings = new Map<string, string>();
  for (const { id, ruling } of RuledReport.safeParse(report).data?.expectations ?? [])
    if (ruling !== undefined) rulings.set(id, ruling.ruling);
  return rulings;
}
