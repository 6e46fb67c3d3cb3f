import {
  assumedLogic,
  basicsOf,
  challengeCount,
  type ChallengeState,
  type ChallengeVerdict,
  countsByBasis,
  countsByState,
  isTested,
  PASS_MARK_PERCENT,
  statementOf,
  type WorksheetReport,
} from "../../../graders/designs/index.ts";
import type { ReportLine } from "./report-line.ts";
import type { ReportSection } from "./report-sections.ts";

const STATES: Readonly<Record<ChallengeState, Pick<ReportLine, "mark" | "text">>> = {
  passed: { mark: "good", text: "passed" },
  failed: { mark: "bad", text: "failed" },
  "needs-answer": { mark: "warning", text: "needs your answer" },
  "on-your-word": { mark: "part", text: "on your word" },
  "not-checked": { mark: "none", text: "not checked" },
};

/** Each challenge with its state, and below them what else a pass needs. */
export function challengeSection(report: WorksheetReport): ReportSection {
  const lines: ReportLine[] = [];
  for (const challenge of report.design?.challenges ?? []) {
    const line = challengeLine(challenge);
    // Several challenges often wait for the same thing, which is said once.
    const isRepeated = challenge.state !== "passed" && lines.some(({ more }) => more === line.more);
    lines.push(isRepeated ? { ...line, more: undefined } : line);
  }
  for (const { title, state } of basicsOf(report)) lines.push({ ...STATES[state], title });
  return { id: "challenges", title: "Challenges", lines: report.diagram.isDrawn ? lines : [] };
}

function challengeLine(challenge: ChallengeVerdict): ReportLine {
  const { id, title, state, reasons, explanation, dispute } = challenge;
  const isUnverified = state === "on-your-word" && reasons[0]?.rule !== "challenge-left-out";
  const more = [
    isUnverified && "Not verified:",
    ...reasons.map(statementOf),
    ...groundsOf(challenge),
    explanation && `You explain: “${explanation}”`,
    dispute && `You dispute this: “${dispute}”`,
  ];
  return {
    ...(state === "passed" ? passOf(challenge) : STATES[state]),
    title,
    subject: id,
    more: more.filter(Boolean).join(" ") || undefined,
  };
}

/** Only a pass that kata has tested gets the green check. */
function passOf(challenge: ChallengeVerdict): Pick<ReportLine, "mark" | "text"> {
  const { basis, withHelp } = challenge;
  const passed = withHelp === true ? "passed with help" : "passed";
  if (basis === "drawn") return { mark: "none", text: "for you to explain" };
  if (basis === "assumed")
    return { mark: "part", text: `${passed} if ${assumedLogic(challenge).join(", and if ")}` };
  return { mark: isTested(challenge) ? "good" : "none", text: passed };
}

/** What kata tested and assumed for a challenge, and what an interviewer would ask about the untested part. */
function groundsOf(challenge: ChallengeVerdict): string[] {
  const { basis, tried = [], assumed = [], toExplain } = challenge;
  // Skip the assumed logic, which the verdict's text has already named.
  const settings = assumed.filter(
    (it) => basis !== "assumed" || assumedLogic({ assumed: [it] }).length === 0,
  );
  const grounds = [...tried, ...settings].map(statementOf);
  if (toExplain === undefined) return grounds;
  return [
    `An interviewer would ask: “${toExplain.ask}”`,
    statementOf(toExplain.reason),
    ...grounds,
  ];
}

/** The last line of a report: the challenge counts, plus any nonstandard assumptions or threshold. */
export function countLine(report: WorksheetReport): string | undefined {
  const { design, reached, overrides, ownAssumptions = [], threshold } = report;
  const terms = [
    ...Object.entries(overrides).map(([name, value]) => `${name}=${value}`),
    ...ownAssumptions.map((name) => `your own ${name}`),
    ...(threshold === PASS_MARK_PERCENT ? [] : [`threshold ${threshold}%`]),
  ];
  const isOpen = design.challenges.some(({ state }) => /failed|needs-answer/.test(state));
  const isWaiting =
    !design.isComputed && design.challenges.some((it) => it.state === "not-checked");
  const caveat = reached || isOpen || isWaiting ? "" : `, but ${obstacleIn(report)}`;
  const suffix = terms.length === 0 ? "" : ` (${terms.join(", ")})`;
  const bases = countsByBasis(design.challenges);
  if (!reached || bases.length === 0) return challengeCount(design.challenges) + caveat + suffix;
  const counts = [...bases, ...countsByState(design.challenges)].join(", ");
  return `Challenges: ${counts}${suffix}`;
}

/** What keeps a sheet from passing, if no challenge is open. */
function obstacleIn(report: WorksheetReport): string {
  const basic = basicsOf(report).find(({ state }) => state !== "passed");
  return basic ? `“${basic.title}” ${STATES[basic.state].text}` : "the worksheet does not pass";
}
