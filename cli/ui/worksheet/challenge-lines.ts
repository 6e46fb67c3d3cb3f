import {
  basicsOf,
  type ChallengeState,
  type ChallengeVerdict,
  countOfTests,
  isTest,
  type LargeStore,
  largeStoresOf,
  partNoteOf,
  PASS_MARK_PERCENT,
  statementOf,
  TEST_STATES,
  type TestState,
  titleOfTest,
  type WorksheetReport,
} from "../../../graders/designs/index.ts";
import type { ReportLine } from "./report-line.ts";
import type { ReportSection } from "./report-sections.ts";

const LOOKS: Readonly<Record<TestState, Pick<ReportLine, "mark" | "text">>> = {
  passed: { mark: "good", text: "passed" },
  failed: { mark: "bad", text: "failed" },
  open: { mark: "warning", text: "open" },
  explained: { mark: "none", text: "explained, but not tested" },
};

const EXPLANATION_LIMITS =
  "That does not close it. Words close only one test, and never stand for a missing step or statement. In a class, they take the teacher's override.";

/** Each test with its state, and below them what else a pass needs. */
export function challengeSection(report: WorksheetReport): ReportSection {
  const lines: ReportLine[] = [];
  for (const challenge of report.design.challenges.filter(isTest)) {
    const line = testLine(challenge, largeStoresOf(report.design, challenge));
    // Several tests often wait for the same thing, which is said once.
    const isRepeated = challenge.state !== "passed" && lines.some(({ more }) => more === line.more);
    lines.push(isRepeated ? { ...line, more: undefined } : line);
  }
  for (const { title, state } of basicsOf(report)) lines.push({ ...lookOf(state), title });
  return { id: "challenges", title: "Tests", lines: report.diagram.isDrawn ? lines : [] };
}

/** The interviewer's questions about what kata could not test. */
export function defendSection({ design }: WorksheetReport): ReportSection {
  const lines = design.challenges.flatMap(({ id, title, toExplain }): ReportLine | [] => {
    if (toExplain === undefined) return [];
    const more = statementOf(toExplain.reason);
    return { mark: "none", title, subject: id, text: `“${toExplain.ask}”`, more };
  });
  return { id: "defend", title: "For you to defend aloud (not tested, no points)", lines };
}

function lookOf(state: ChallengeState): Pick<ReportLine, "mark" | "text"> {
  return LOOKS[TEST_STATES[state]];
}

function testLine(challenge: ChallengeVerdict, stores: readonly LargeStore[]): ReportLine {
  const { id, state, reasons, tried = [], withHelp, explanation, dispute } = challenge;
  const more = [
    partNoteOf(challenge),
    // The doubts of an open test are listed as what is left to do.
    ...(state === "needs-answer" ? [] : reasons.map(statementOf)),
    ...new Set(tried.map(statementOf)),
    ...stores.map(statementOf),
    stores.length > 0 && "An interviewer would ask: “Why so many? What would make it smaller?”",
    explanation && `You explain: “${explanation}”`,
    explanation && state === "needs-answer" && EXPLANATION_LIMITS,
    dispute && `You dispute this: “${dispute}”`,
  ];
  return {
    ...lookOf(state),
    ...(state === "passed" && withHelp === true && { text: "passed with help" }),
    title: titleOfTest(challenge),
    subject: id,
    more: more.filter(Boolean).join(" ") || undefined,
  };
}

/** The last line of a report: the count of the tests, plus any nonstandard assumptions or threshold. */
export function countLine(report: WorksheetReport): string | undefined {
  const { design, reached, overrides, ownAssumptions = [], threshold } = report;
  const terms = [
    ...Object.entries(overrides).map(([name, value]) => `${name}=${value}`),
    ...ownAssumptions.map((name) => `your own ${name}`),
    ...(threshold === PASS_MARK_PERCENT || report.brief !== undefined
      ? []
      : [`threshold ${threshold}%`]),
  ];
  const isOpen = design.challenges
    .filter(isTest)
    .some(({ state }) => state !== "passed" && state !== "on-your-word");
  const caveat = reached || isOpen ? "" : `, but ${obstacleIn(report)}`;
  const suffix = terms.length === 0 ? "" : ` (${terms.join(", ")})`;
  return `Tests: ${countOfTests(design.challenges)}${caveat}${suffix}`;
}

/** What keeps a sheet from passing, if no test is open. */
function obstacleIn(report: WorksheetReport): string {
  const basic = basicsOf(report).find(({ state }) => state !== "passed");
  if (basic === undefined && report.brief !== undefined) return "your brief is not complete";
  if (basic === undefined) return "the worksheet does not pass";
  return `“${basic.title}” ${basic.state === "failed" ? "failed" : "is open"}`;
}
