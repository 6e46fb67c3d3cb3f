import { plural } from "../../../graders/model/index.ts";
import {
  bestOf,
  type KataHistory,
  type PastAttempt,
  type PastGrade,
} from "../../../graders/records/index.ts";
import { levelMinutesText } from "../grade/level-minutes.ts";
import { ratioText } from "../grade/ratio-text.ts";

/** Marks points that were awarded by an older spec. */
export const OLDER_SPEC_MARK = "*";

/** The cells of a kata's summary row. */
export function summaryOf({ kata, attempts }: KataHistory): Record<Column, string> {
  const grades = scoredGrades(attempts);
  const best = bestOf(grades);
  const fastest = smallest(attempts.map(({ minutesToSolve }) => minutesToSolve));
  return {
    kata,
    tries: String(attempts.length),
    best: best === undefined ? "-" : `${best.points}${best.isByOlderSpec ? OLDER_SPEC_MARK : ""}`,
    ratio: ratioText(smallest(comparablyTimed(grades).map(({ ratio }) => ratio))),
    toSolve: fastest === undefined ? "-" : `${fastest} min`,
    hints: String(attempts.reduce((sum, { hints }) => sum + hints, 0)),
  };
}

type Column = "kata" | "tries" | "best" | "ratio" | "toSolve" | "hints";

/** Summarizes an attempt in short phrases. */
export function factsOf(attempt: PastAttempt): string[] {
  const { best, minutesToSolve, timedMinutes, hints, gaveUp, ratio } = attempt;
  const over = timedMinutes === undefined ? 0 : (minutesToSolve ?? 0) - timedMinutes;
  const isUnsolved = minutesToSolve === undefined;
  return [
    ...(attempt.grades.at(-1)?.language === "python" ? ["in Python"] : []),
    best === undefined ? "no points yet" : `best ${best}`,
    ...levelMinutesText(attempt.levelMinutes ?? []),
    ...(isUnsolved ? [] : [`solved after ${minutesToSolve} min`]),
    ...(timedMinutes === undefined ? [] : [`clock of ${timedMinutes} min`]),
    ...(over > 0 ? [`${over} min over`] : []),
    ...(ratio === undefined ? [] : [`${ratioText(ratio)} our solution's time`]),
    `${hints} ${plural(hints, "hint")}`,
    ...(gaveUp ? ["solution opened"] : []),
  ];
}

/** The verdict column of a grade. */
export function verdictOf({ solved, verdict, reason, scope }: PastGrade): string {
  if (solved) return "solved";
  if (reason === "rejected" && scope === "trial") return "a property fails";
  if (reason === "rejected") return "not solved yet";
  return reason === undefined ? verdict : `${verdict}: ${reason}`;
}

/** The remark column of a grade. */
export function noteOf({ scope, isRegrade, inBrowser, solved, verdict }: PastGrade): string {
  if (isRegrade) return "graded again";
  if (inBrowser) return scope === "whole" ? "in a browser" : "in a browser, partial";
  if (solved && verdict !== "passed") return "polish left";
  return { whole: "", properties: "no budgets", trial: "in part" }[scope];
}

/** The grades whose points count, oldest first. */
export function scoredGrades(attempts: readonly PastAttempt[]): PastGrade[] {
  return attempts.flatMap(({ grades }) => grades.filter(({ scope }) => scope !== "trial"));
}

/** The timed grades in the language that was timed last. Speeds are not comparable across languages. */
export function comparablyTimed(grades: readonly PastGrade[]): PastGrade[] {
  const timed = grades.filter(({ ratio }) => ratio !== undefined);
  return timed.filter(({ language }) => language === timed.at(-1)?.language);
}

function smallest(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
}
