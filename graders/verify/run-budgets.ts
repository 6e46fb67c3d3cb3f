import { judgeBudgets, judgeExcess } from "../grade/judge-budgets.ts";
import { namedBudgets } from "../mistakes/read-mistakes.ts";
import type { BudgetResult } from "../model/grade-report.ts";
import type { MeasureOptions } from "../run/measure-budgets.ts";
import { correctSubjects, type Evidence, type Trial } from "./evidence.ts";
import { timingOf } from "./noise.ts";

/** All budgets on the right answers and on a planted cost; on a wrong answer, those that it names. */
export async function runBudgets(trial: Trial): Promise<Pick<Evidence, "budgets" | "planted">> {
  const { reference, wrongs } = trial.kata;
  const budgets: Record<string, readonly BudgetResult[]> = {};
  const [planted] = await Promise.all([
    measure(trial, { ...reference, name: "a planted cost" }, "over", { planted: true }),
    ...correctSubjects(trial.kata).map(async (subject) => {
      // Its place in the report does not depend on who is done first.
      budgets[subject.name] = [];
      budgets[subject.name] = await measure(trial, subject, "within");
    }),
  ]);
  // One that the bench does not declare catches nobody, which is a finding of its own.
  const declared = new Set(planted.map(({ id }) => id));
  const caught = wrongs.flatMap((wrong) => {
    const only = namedBudgets(wrong).filter((id) => declared.has(id));
    if (only.length === 0) return [];
    return measure(trial, wrong, "over", { only }).then((found) => [wrong.name, found] as const);
  });
  return { budgets: { ...budgets, ...Object.fromEntries(await Promise.all(caught)) }, planted };
}

/** One job. When a timing is not as expected, it is repeated with nothing beside it. */
async function measure(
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
  const isOff = results.some((it) => it.outcome !== expected && timingOf(it, results).timing);
  return isOff ? await job(work, { alone: true }) : results;
}
