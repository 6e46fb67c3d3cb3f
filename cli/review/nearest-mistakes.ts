import { BUDGET, type Mistake } from "../../graders/index.ts";

const MOST_SHOWN = 3;

type Outcomes = readonly (readonly [id: string, outcome: string, ...unknown[]])[];
type Grade = { readonly properties: Outcomes; readonly budgets: Outcomes };

/**
 * The few mistakes whose killers best match what failed in a candidate's grades. A grade that broke
 * one property says more than one that broke five, and one in which nothing held says nothing.
 */
export function nearestMistakes<Known extends Pick<Mistake, "killedBy" | "edit">>(
  mistakes: readonly Known[],
  grades: readonly Grade[],
): Known[] {
  const failures = grades
    .filter(({ properties }) => properties.some(([, outcome]) => outcome === "held"))
    .map(failedIn);
  const ranked = mistakes
    .map((mistake) => ({
      mistake,
      nearness: failures.reduce((sum, failed) => sum + overlap(failed, mistake.killedBy), 0),
      lines: mistake.edit?.hunks.flat().length ?? Number.MAX_SAFE_INTEGER,
    }))
    .filter(({ nearness }) => nearness > 0)
    .sort((a, b) => b.nearness - a.nearness || a.lines - b.lines)
    .map(({ mistake }) => mistake);
  // One for each thing that went wrong, before a second for any.
  const best = failures.flat().map((id) => ranked.find(({ killedBy }) => killedBy.includes(id)));
  return [...new Set([...ranked.filter((it) => best.includes(it)), ...ranked])].slice(
    0,
    MOST_SHOWN,
  );
}

function failedIn({ properties, budgets }: Grade): string[] {
  return [
    ...properties.filter(([, outcome]) => !["held", "not-run"].includes(outcome)).map(([id]) => id),
    ...budgets.filter(([, outcome]) => outcome === "over").map(([id]) => `${BUDGET}${id}`),
  ];
}

/** The Jaccard index: what two lists share, of all that they have. */
function overlap(a: readonly string[], b: readonly string[]): number {
  return a.filter((id) => b.includes(id)).length / Math.max(1, new Set([...a, ...b]).size);
}
