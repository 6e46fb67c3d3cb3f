import { BUDGET_POINTS, polishLeft, PROPERTY_POINTS } from "../../../graders/katas/index.ts";
import { type GradeReport, withoutControls } from "../../../graders/model/index.ts";
import { scopeOf } from "../../../graders/records/index.ts";
import { MARKS } from "../text/marks.ts";
import type { Style } from "../text/style.ts";
import { wrap } from "../text/wrap.ts";
import { attemptCommand } from "./attempt-pointers.ts";
import { budgetAdvice, unmeasuredNote } from "./budget-notes.ts";

import { formatPoints } from "./grade-facts.ts";
import { levelStep, levelsText } from "./level-text.ts";
import { coverageNote, failsOnlyPolish, pointsAtStake } from "./partial-run.ts";
import { detailOf, headline, isAccepted, isSolved, toneOf } from "./standing.ts";
import { stopAdvice } from "./stop-advice.ts";
import { UNWRITTEN_LEVELS_NOTE } from "./unwritten-levels.ts";

/** The end of a grade: verdict, score and what to do next. */
export function summaryBlock(
  report: GradeReport,
  style: Style,
  width: number,
  retryCommand: string,
): string {
  const { verdict, score, options } = report;
  const isReplay = options.replay !== undefined;
  if (isReplay && verdict === "passed") {
    const { detail } = report;
    const passes =
      detail === undefined
        ? style.green(style.bold(`${MARKS.good} This input passes now.`))
        : `${style.yellow(style.bold(`${MARKS.warning} The replay passes.`))}\n${wrap(withoutControls(detail), width, "  ")}`;
    return `${passes}\n  For a score: ${attemptCommand(report, "grade")}`;
  }
  const atStake = pointsAtStake(report);
  const total = `${formatPoints(score.points)}/${atStake}`;
  const parts = atStake === score.of ? partsOf(report) : "";
  const solved = isSolved(report);
  const title = paintTitle(
    report,
    solved ? `${headline(report)}, ${total}` : headline(report),
    style,
  );
  const sentences = [
    isAccepted(report) ? polishNote(report) : detailOf(report),
    levelsText(report),
    atStake !== undefined && !solved ? `Score ${total}  ${parts}`.trimEnd() : undefined,
    coverageNote(report),
    scopeNote(report),
  ].flatMap((text) => (text === undefined ? [] : wrap(withoutControls(text), width, "  ")));
  const next = isReplay ? "" : (levelStep(report) ?? nextStep(report, retryCommand));
  return [
    solved ? wrap(`${title} ${parts}`, width, "", "  ") : title,
    ...sentences.map((line) => line.replace(`Score ${total}`, `Score ${style.bold(total)}`)),
    style.dim(wrap(runNote(report), width, "  ")),
    ...(next === "" ? [] : [wrap(next, width, "  ")]),
  ].join("\n");
}

/** How long the grade took, and what its two least familiar words mean. */
function runNote({ times, seed, verdict, options }: GradeReport): string {
  const took = `Took ${(times.totalMs / 1000).toFixed(1)} s.`;
  if (verdict === "ungradable" || options.replay !== undefined) return took;
  return `${took} A property tests a rule on many inputs, here from seed ${seed}.`;
}

function partsOf({ score, isSystem, budgets }: GradeReport): string {
  const earned = `${formatPoints(score.properties)}/${PROPERTY_POINTS}`;
  const bonus = `${formatPoints(score.budgets)}/${BUDGET_POINTS}`;
  if (isSystem === true)
    return `(properties and load tests ${earned}, bonus for passing them all ${bonus})`;
  // A pack's kata may have no budgets, and then gives their points without measuring.
  if (budgets.length === 0 && score.budgets > 0)
    return `(properties ${earned}, and ${bonus} since this kata sets no limit on speed or memory)`;
  return `(properties ${earned}, speed and memory ${bonus})`;
}

function paintTitle(report: GradeReport, title: string, style: Style): string {
  const tone = toneOf(report);
  if (tone === "good") return style.green(style.bold(`${MARKS.good} ${title}`));
  if (tone === "bad") return style.red(style.bold(`${MARKS.bad} ${title}`));
  const mark = report.verdict === "inconclusive" ? MARKS.part : MARKS.warning;
  return style.yellow(style.bold(`${mark} ${title}`));
}

function polishNote({ properties, detail }: GradeReport): string | undefined {
  const left = polishLeft(properties).map(({ id }) => id);
  return left.length === 0
    ? detail
    : `Left to polish (optional, for the remaining points): ${left.join(", ")}.`;
}

/** Why this grade cannot be a pass, or has no budgets. */
function scopeNote(report: GradeReport): string | undefined {
  const { options } = report;
  if (options.runs !== undefined)
    return `With --runs ${options.runs} this grade is a trial: it does not count as a pass.`;
  if (options.pins === false)
    return "With --no-pins this grade is a trial: it does not count as a pass.";
  if (report.unwrittenLevels !== undefined) return UNWRITTEN_LEVELS_NOTE;
  if (isAccepted(report) && !options.budget && scopeOf(report) === "properties")
    return "Speed and memory were not measured, so it does not count as a pass.";
  return unmeasuredNote(report);
}

function nextStep(report: GradeReport, retryCommand: string): string {
  const { kata, verdict, reason, score, options } = report;
  if (isSolved(report))
    return report.advisory === true ? "" : `Compare with ours: kata review ${kata}`;
  if (isAccepted(report) && report.unwrittenLevels !== undefined)
    return `Read the interface and the rules of what is left: kata show ${kata}`;
  if (isAccepted(report) || failsOnlyPolish(report))
    return `For a full grade: ${attemptCommand(report, "grade")}`;
  if (reason === "over-budget") {
    return `${budgetAdvice(report)} Stuck? kata hint ${kata}`;
  }
  const advice = stopAdvice(report);
  if (advice !== undefined) return `${advice} Stuck? kata hint ${kata}`;
  if (reason === "crashed" || reason === "tampered" || verdict === "ungradable")
    return `Fix it and grade again: ${retryCommand}`;
  const failsAll = score.properties === 0 && options.only === undefined;
  if (reason === "rejected" && failsAll) return `Read the rules: kata show ${kata}`;
  if (reason === "rejected") return `Stuck? kata hint ${kata}`;
  return "";
}
