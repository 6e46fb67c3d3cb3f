import { gradeOnEqualTerms, type EqualGrade } from "../../worksheets/equal-terms.ts";
import { gradeWorksheet } from "../../worksheets/grade-worksheet.ts";
import { reviewWorksheet } from "../../worksheets/review-worksheet.ts";
import type { Review } from "../../designs/advice/review.ts";
import { parseWorksheet, type Worksheet } from "../../designs/syntax/document/parse-worksheet.ts";
import { toTenth } from "../../designs/judge/points/mark.ts";
import { PASS_MARK_PERCENT } from "../../designs/judge/points/pass-mark.ts";
import type { WorksheetReport } from "../../designs/judge/points/worksheet-report.ts";
import { withTexts } from "../../designs/advice/wording/with-texts.ts";
import { statementOf } from "../../designs/advice/wording/word.ts";
import { sum } from "../../designs/quantity/score.ts";
import type { ClassDesign } from "./class-design.ts";
import { challengeChecks, challengeNotes } from "./sheet-challenges.ts";
import type { SheetCheck, SheetFeedback, SheetGrade } from "./sheet-grade.ts";

export type WordFeedback = (report: WorksheetReport, review: Review) => SheetFeedback;

const OPTIONS = { threshold: PASS_MARK_PERCENT };

const NOTES = {
  asWritten: (points: number): string => `On its own terms, it would have ${points} points.`,
  incomparable: (points: number): string =>
    `It has ${points} points on its own terms, which do not count. Hand in a worksheet for today's problem instead.`,
  teachersAssumptions: "The worksheet was graded with the assumptions that the teacher has set.",
  skipped: "The blank estimates were skipped, and get no points.",
  explained: "In a class, an explanation closes a challenge only with the teacher's override.",
  repairs: (count: number): string =>
    count === 1
      ? "The worksheet says that kata showed its author 1 fix."
      : `The worksheet says that kata showed its author ${count} fixes.`,
  ruled: (ids: readonly string[], before: number): string =>
    `The teacher has overridden kata's result for ${ids.join(", ")}. The findings and the parts' points are from before that, when the worksheet had ${before} points.`,
};

/** Grades a student's worksheet with the teacher's settings, and notes where those differ from the worksheet's own. */
export function gradeClassSheet(design: ClassDesign, text: string, word: WordFeedback): SheetGrade {
  const { system, rulings } = design;
  const written = parseWorksheet(text);
  const equal = gradeOnEqualTerms(system, text);
  const worksheet = parseWorksheet(equal.sheet);
  const { challenges } = equal.report.design;
  const isExplained = challenges.some(({ state }) => state === "on-your-word");
  const report =
    rulings.length === 0 && !isExplained && !challenges.some((it) => it.isExplainable)
      ? equal.report
      : gradeWorksheet(system, worksheet, { ...OPTIONS, rulings, ignoresExplanations: true });
  // Skip remedies: they take dozens of regrades, and would show students the answer to an exam.
  const review = reviewWorksheet(system, worksheet, report, {}, { skipsRemedies: true });
  const computed = toTenth(report.total.points);
  const terms = notesOnTerms(design, written, equal);
  const ruled = report.expectations
    .filter(({ ruling }) => ruling !== undefined)
    .map(({ id }) => id);
  const { points, reached } = report.claimed ?? { ...report.total, reached: report.reached };
  return {
    formatVersion: 1,
    status: equal.isComparable ? (reached ? "passed" : "failed") : "incomparable",
    points: toTenth(points),
    parts: partsOf(report),
    notes: [
      ...terms,
      ...(ruled.length > 0 ? [NOTES.ruled(ruled, computed)] : []),
      ...(isExplained ? [NOTES.explained] : []),
      ...helpNotes(report),
      ...challengeNotes(report),
    ],
    remarks: [
      ...(equal.isComparable && terms.length > 0 ? ["other-terms" as const] : []),
      ...(ruled.length > 0 ? ["ruled" as const] : []),
    ],
    checks: [...challengeChecks(report), ...checksOf(report)],
    feedback: word(report, review),
    text,
    report: JSON.parse(JSON.stringify({ ...report, ...review }, withTexts)),
  };
}

/** Notes that explain why the points differ from those that the student saw with the worksheet's own settings. */
function notesOnTerms(
  { original }: ClassDesign,
  written: Worksheet,
  { notes, report, isComparable }: EqualGrade,
): string[] {
  const own = toTenth(gradeWorksheet(original, written, OPTIONS).total.points);
  if (!isComparable) return [...notes, NOTES.incomparable(own)];
  if (own === toTenth(report.total.points)) return [...notes];
  return [...(notes.length > 0 ? notes : [NOTES.teachersAssumptions]), NOTES.asWritten(own)];
}

function helpNotes({
  areEstimatesSkipped,
  estimates,
  repairsByKata = 0,
}: WorksheetReport): string[] {
  const hasSkipped = areEstimatesSkipped && estimates.rows.some(({ status }) => status === "blank");
  return [
    ...(hasSkipped ? [NOTES.skipped] : []),
    ...(repairsByKata > 0 ? [NOTES.repairs(repairsByKata)] : []),
  ];
}

function partsOf(report: WorksheetReport): SheetGrade["parts"] {
  const earnedBy = (prefix: string): number =>
    sum(
      report.expectations
        .filter(({ id }) => id.startsWith(prefix))
        .map(({ worth, credit }) => worth * credit),
    );
  // A design that fails a required check keeps only a fraction of its points. Scale the ticked answers by that
  // fraction.
  const kept = Math.min(1, report.diagram.points / (earnedBy("design.") || 1));
  return {
    design: toTenth(report.diagram.points),
    estimates: toTenth(report.estimates.points),
    api: toTenth(report.api.points),
    dataModel: toTenth(report.dataModel.points),
    tickedAnswers: toTenth(kept * earnedBy("design.question.")),
  };
}

function checksOf({ expectations, design, estimates }: WorksheetReport): SheetCheck[] {
  return expectations.flatMap(({ id, label, worth, credit, ruling }) => {
    const check = design?.checks.find((it) => id === `design.${it.id}` || id === it.id);
    // Each challenge is listed under its own ID, which is the one that an override takes.
    if (id === "design.challenges") return [];
    // Skip a check that never ran on this design. It has an expectation only because an override added one.
    if (check === undefined && /^(?:design|challenge)\./.test(id)) return [];
    const estimate = estimates.rows.find((it) => id === `estimates.${it.id}`);
    const [fault] = check?.faults ?? [];
    // A check whose points were only withheld because of a challenge counts as met.
    const hasCredit = credit > 1 - 1e-9 || check?.withheld !== undefined;
    const isMet =
      ruling === undefined ? hasCredit && fault === undefined : ruling.ruling === "accept";
    const cause = isMet ? undefined : (fault ?? estimate?.diagnostics[0]);
    return { id, label, worth: toTenth(worth), isMet, finding: cause && statementOf(cause) };
  });
}
