import {
  hasChoices,
  CREDIT_WITHOUT_GATES,
  type Part,
  type Score,
  statementOf,
  sum,
  toTenth,
  type WorksheetReport,
  isAsked,
} from "../../../graders/designs/index.ts";
import { ownVerdictText } from "./own-question-lines.ts";

export interface ScoreRow {
  readonly label: string;
  readonly score: string;
  readonly detail: string;
}

/** Whether to show a score. A design has none until it passes, since one fix could still move it by forty points. */
export function hasScore({ reached, brief }: WorksheetReport): boolean {
  return reached && brief === undefined;
}

/** Says whether a worksheet without a score would pass if its disputes were upheld. */
export function claimsText({ claimed }: WorksheetReport): string[] {
  if (claimed === null) return [];
  return [
    claimed.reached
      ? `With disputes: if they are upheld, the worksheet would pass with ${toTenth(claimed.points)} of ${claimed.of}.`
      : "With disputes: even if they are upheld, the worksheet would not pass.",
  ];
}

/** Notes on the repairs that kata showed the user, and on skipped estimates. */
export function helpTexts({
  repairsByKata = 0,
  areEstimatesSkipped,
  estimates,
}: WorksheetReport): string[] {
  const repairs = repairsByKata === 1 ? "1 fix" : `${repairsByKata} fixes`;
  const blank = estimates.rows.filter(({ status }) => status === "blank").length;
  return [
    repairsByKata > 0 &&
      `kata showed you ${repairs}. That costs no points, but nobody will do it in an interview.`,
    areEstimatesSkipped === true &&
      blank > 0 &&
      `You skipped ${blank} of ${estimates.rows.length} estimates. That costs points, but not the pass.`,
  ].filter((it) => it !== false);
}

/** The points of each part. */
export function scoreRows({
  diagram,
  estimates,
  dataModel,
  api,
  claimed,
  total,
  design,
}: WorksheetReport): ScoreRow[] {
  const parts = { Design: diagram, Estimates: estimates, "Data model": dataModel, API: api };
  const detail = `if your disputes are upheld, the worksheet would ${claimed?.reached === true ? "" : "not "}pass`;
  const isCapped =
    toTenth(sum(Object.values(parts).map(({ points }) => points)) - total.points) > 0;
  const gateDetail =
    design.missedGates.length === 0
      ? ""
      : `at most ${toTenth(CREDIT_WITHOUT_GATES * diagram.of)} until the design passes`;
  return [
    ...Object.entries(parts).map(([label, part]) => ({
      label,
      score: outOf(part),
      detail: part === diagram ? gateDetail : "",
    })),
    ...(isCapped
      ? [{ label: "Capped at", score: outOf(total), detail: "until the worksheet passes" }]
      : []),
    ...(claimed === null ? [] : [{ label: "With disputes", score: outOf(claimed), detail }]),
  ];
}

const PART_NAMES: Partial<Record<Part, string>> = { dataModel: "data model", api: "API" };

/** `the estimates and the API` */
function partsInWords(parts: readonly Part[]): string {
  return new Intl.ListFormat("en").format(parts.map((part) => `the ${PART_NAMES[part] ?? part}`));
}

/** The verdict on a design, in parts. */
interface Verdict {
  /** A sentence without its period, so that the points can follow. */
  readonly outcome: string;
  readonly reason?: string | undefined;
  /** Asks to answer the open questions. It says "above", so it only fits below the full report. */
  readonly openQuestions?: string;
  /** The other parts of the sheet that prevent a pass. */
  readonly thinParts?: string | undefined;
}

/**
 * Says whether the passing score is reached, and if not, why.
 * @param without the parts to omit when a design's verdict is shown alone, as after a mock interview
 */
export function verdictText(
  report: WorksheetReport,
  without: readonly ("points" | "openQuestions")[] = [],
): string {
  const { design, total } = report;
  const { outcome, reason, openQuestions, thinParts } = designVerdict(report, design);
  return [
    without.includes("points")
      ? `${outcome}.`
      : `${outcome}: ${toTenth(total.points)} of ${total.of}.`,
    reason,
    without.includes("openQuestions") ? undefined : openQuestions,
    thinParts,
  ]
    .filter((part) => part !== undefined)
    .join(" ");
}

/** Only the outcome, for a page that shows a design's points and findings beside it. */
export function shortVerdictText(report: WorksheetReport): string {
  const { design, brief } = report;
  if (brief !== undefined) return ownVerdictText(report);
  return `${designVerdict(report, design).outcome}.`;
}

/** Names the parts that are too incomplete to pass. A data model can have half of its points and still lack columns. */
function thinPartsText(
  parts: WorksheetReport["emptyParts"],
  { points, of, shortfall }: WorksheetReport["dataModel"],
): string | undefined {
  const hasPoints = shortfall !== undefined && toTenth(points) >= of / 2;
  const thin = parts.filter((part) => !hasPoints || part !== "dataModel");
  const sentences = [
    thin.length > 0 &&
      `To pass, you also need at least half of the points for ${partsInWords(thin)}.`,
    hasPoints && statementOf(shortfall),
  ];
  return sentences.filter(Boolean).join(" ") || undefined;
}

function designVerdict(
  { reached, threshold, emptyParts, diagram, dataModel }: WorksheetReport,
  { problems, checks, missedGates, credit, questions, requests }: WorksheetReport["design"],
): Verdict {
  const faults = checks.flatMap((check) =>
    check.faults.filter(({ isGate }) => isGate).map((it) => ({ ...it, check })),
  );
  const failures = faults.filter(({ isQuestion }) => isQuestion !== true);
  const failure = failures.find(({ check }) => check.part === undefined) ?? failures[0];
  const thinParts = thinPartsText(emptyParts, dataModel);
  if (!diagram.isDrawn)
    return {
      outcome: "No design yet",
      reason: "List your boxes, and write the steps of each request.",
      thinParts,
    };
  if (problems.length > 0)
    return {
      outcome: "No verdict until the design can be read",
      reason: `Start with line ${problems[0]?.line}.`,
    };
  if (failure !== undefined) {
    const { id, label } = failure.check;
    return {
      outcome:
        failure.check.part === undefined
          ? "This design does not pass"
          : "This worksheet does not pass",
      reason: `${id.includes(".") ? `\`${id.split(".")[1]}\`` : label}: ${statementOf(failure)}`,
      thinParts,
    };
  }
  const proposals = questions.filter(({ kind }) => kind === "proposal").length;
  if (proposals > 0)
    return {
      outcome: "Not passed yet",
      reason: `Say what the ${proposals === 1 ? "line above means" : `${proposals} lines above mean`}, and grade again.`,
      thinParts,
    };
  if (requests.traced < requests.asked)
    return {
      outcome: "Not passed yet",
      reason: `You have traced ${requests.traced} of ${requests.asked} requests; go on with the next request.`,
      thinParts,
    };
  const open =
    questions.filter(hasChoices).length +
    faults.filter((it) => !isAsked(it) && it.check.id !== "exact").length;
  if (missedGates.length > 0)
    return {
      outcome: "Not passed yet",
      openQuestions: `Answer the ${open === 1 ? "open question" : `${open} open questions`} marked "!" above, and grade again.`,
      thinParts,
    };
  if (100 * credit < threshold)
    return {
      outcome: "This design has too many weak points",
      reason: `A pass needs ${threshold} % of the points for the design.`,
      thinParts,
    };
  if (reached) return { outcome: "This design passes" };
  return thinParts === undefined
    ? { outcome: "Nothing breaks, but the total is below the passing score" }
    : { outcome: "The design passes, but the rest of the worksheet does not", thinParts };
}

function outOf({ points, of }: Score): string {
  return `${toTenth(points)}/${of}`;
}
