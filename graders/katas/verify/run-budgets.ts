import { existsSync } from "node:fs";
import { namedBudgets } from "../mistakes/read-mistakes.ts";
import type { BudgetResult } from "../../model/grade-report.ts";
import { judgeBudgets, judgeExcess } from "../grading/grade/judge-budgets.ts";
import type { MeasureOptions } from "../grading/run/measure-budgets.ts";
import { correctSubjects, type Evidence, type Trial } from "./evidence.ts";
import { timingOf } from "./noise.ts";

/**
 * Measures every budget on the right answers and on injected overhead, and the named ones on wrong
 * answers.
 */
export async function runBudgets(trial: Trial): Promise<Pick<Evidence, "budgets" | "planted">> {
  const { reference, wrongs } = trial.kata;
  if (!existsSync(trial.kata.paths.bench)) return { budgets: {}, planted: [] };
  const budgets: Record<string, readonly BudgetResult[]> = {};
  const [planted] = await Promise.all([
    measure(trial, { ...reference, name: "a planted cost" }, "over", { planted: true }),
    ...correctSubjects(trial.kata).map(async (subject) => {
      // Reserve the key, so that the report's order does not depend on which finishes first.
      budgets[subject.name] = [];
      budgets[subject.name] = await measure(trial, subject, "within");
    }),
  ]);
  // A budget that the bench does not declare catches nothing, which is reported separately.
  const declared = new Set(planted.map(({ id }) => id));
  const caught = wrongs.flatMap((wrong) => {
    const only = namedBudgets(wrong).filter((id) => declared.has(id));
    if (only.length === 0) return [];
    return measure(trial, wrong, "over", { only }).then((found) => [wrong.name, found] as const);
  });
  return { budgets: { ...budgets, ...Object.fromEntries(await Promise.all(caught)) }, planted };
}

/** Runs as one job. An unexpected timing is measured again with no other job running. */
export async function measure(
  { kata, signal, job, onStep }: Trial,
  { name, file }: { readonly name: string; readonly file: string },
  expected: "within" | "over",
  options: MeasureOptions = {},
): Promise<BudgetResult[]> {
  const judge = expected === "within" ? judgeBudgets : judgeExcess;
  const work = (): Promise<BudgetResult[]> => {
    onStep(`budgets: ${name}`);
    return judge(kata, file, { ...options, signal });
  };
  const results = await job(work);
  const isUnexpected = results.some(
    (it) => it.outcome !== expected && timingOf(it, results).timing,
  );
  return isUnexpected ? await job(work, { alone: true }) : results;
}
