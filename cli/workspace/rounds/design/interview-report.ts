import { shellWord, withLf } from "../../../../graders/files/index.ts";
import { clockText, type Session } from "../../../../graders/rounds/index.ts";
import type { Debrief, WrittenReport } from "../../../../graders/study/index.ts";
import { debriefMarkdown } from "./debrief-markdown.ts";
import { folded, foldedParts } from "./report-markdown.ts";
import { setFlags, setPairs } from "./set-flags.ts";

/** Matches the start of the rubric: a folded block, or a heading in older reports. */
const RUBRIC_START = /^(?:<details>\r?\n<summary>Rubric<\/summary>|## Rubric\b.*)\r?$/m;
const POINTS_LINE = /^(?:- \*\*The drawn design: )?(\d+) of 100 points(.*)/m;
const FIRST_POINTS = /(?:first design\b[^.]* (?:got|scored)|your sheet had) (\d+)/;

/** A session's report as Markdown: one page, and below it the details and a rubric to fill in. */
export function interviewReport(session: Session, debrief: Debrief): string {
  const { setup, system } = session;
  const set = setPairs(setup.overrides);
  return `${[
    `# Interview: ${system.title}`,
    ...debriefMarkdown(debrief),

    "## In detail",
    `${setup.minutes} minutes, seniority ${setup.level}, role ${setup.role}, seed ${setup.seed}${set.length === 0 ? "" : `, with ${set.join(", ")}`}.`,
    ...foldedParts(debrief.details),
    `To grade it again: \`${gradeCommand(session, "worksheet.md")}\``,
    folded("Rubric", [rubricForm(session)]),
  ].join("\n\n")}\n`;
}

/**
 * Returns the new report with the stored report's rubric and everything after it, since somebody may have filled
 * that in.
 */
export function withRubricOf(stored: string, report: string): string {
  const from = stored.search(RUBRIC_START);
  return from === -1 ? report : report.slice(0, report.search(RUBRIC_START)) + stored.slice(from);
}

/** The command that grades the final worksheet, with the twist's numbers. */
export function gradeCommand({ change }: Session, file: string): string {
  return `kata worksheet grade ${shellWord(file)}${setFlags(change?.set ?? {})}`;
}

/** Splits the text of a report from any release into its first page and its details. */
export function splitReport(report: string): WrittenReport {
  const text = withLf(report).replace(/^# .*\n/, "");
  const end = text.search(new RegExp(`^## In detail$|${RUBRIC_START.source}`, "m"));
  if (end === -1) return { page: text, details: "" };
  const details = text
    .slice(end)
    .replace(/^## In detail\n|^<\/details>$/gm, "")
    .replace(/^<details>\n<summary>(.*)<\/summary>$/gm, "## $1")
    .replace(/(?<!\\)<br>/g, " ");
  return { page: text.slice(0, end), details };
}

/** The points that a report from any release states. Undefined if they were edited out. */
export function reportedPoints(
  report: string,
): { points: number; firstPoints?: number } | undefined {
  const { page } = splitReport(report);
  const [, points, rest = ""] = POINTS_LINE.exec(page) ?? [];
  if (points === undefined) return undefined;
  const [, first] = FIRST_POINTS.exec(rest) ?? [];
  return { points: Number(points), ...(first !== undefined && { firstPoints: Number(first) }) };
}

/** A form to fill in by hand right after the session, evidence first. It is never computed. */
function rubricForm({ system, setup, events }: Session): string {
  const tagged = (row: string): string[] =>
    events.flatMap((event) =>
      event.kind === "note" && event.tag === row ? [`${clockText(event.at)} ${event.text}`] : [],
    );
  const rows = system.rubric.map(({ id, label, anchors, expect }) =>
    [
      `### ${label} (expected of ${setup.level}: ${expect[setup.level]})`,
      "",
      ...anchors.map((anchor, index) => `- [ ] ${index + 1}: ${anchor}`),
      "",
      `Evidence, in their words: ${tagged(id).join("; ") || "______"}`,
      "",
      "Self: __  Peer: __  Coach: __",
    ].join("\n"),
  );
  return ["Write down one line of evidence for each row first, then the number.", ...rows].join(
    "\n\n",
  );
}
