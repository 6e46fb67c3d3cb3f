import type { ListedToDo, WorksheetReport } from "../../../graders/designs/index.ts";
import type { ReportSection, SectionId } from "./report-sections.ts";
import { toDoLine } from "./review-lines.ts";

const WRITTEN_PARTS: ReadonlySet<SectionId> = new Set([
  "estimates",
  "practice",
  "dataModel",
  "api",
  "claims",
  "remarks",
]);

/**
 * The report on a sheet that does not pass yet, which points to one thing. It leaves out what that step
 * makes meaningless, and the parts that are only blank.
 */
export function withNextStep(
  report: WorksheetReport,
  toDo: readonly ListedToDo[],
  sections: readonly ReportSection[],
  notChecked: ReportSection,
): Record<"details" | "summary", readonly ReportSection[]> {
  const details = sections.filter((section) => !isBlank(section, report, toDo));
  const unread = unreadLines(report);
  // Until its lines are read, kata would count steps as missing that the sheet has.
  if (unread !== undefined)
    return {
      details: details.filter(({ id }) => WRITTEN_PARTS.has(id) || id === unread.section),
      summary: [
        { id: "toDo", title: "Next step", lines: [{ mark: "warning", text: unread.text }] },
      ],
    };
  const lines = toDo.map((item) => toDoLine(item, "terminal"));
  const { rows, slots } = report.parsed;
  const isUntouched = rows.filled + slots.filled === 0;
  return {
    details,
    summary: [
      notChecked,
      { id: "toDo", title: "Next step", lines: lines.slice(0, 1) },
      { id: "later", title: "After that", lines: isUntouched ? [] : lines.slice(1) },
    ],
  };
}

function unreadLines({
  design,
}: WorksheetReport): { section: SectionId; text: string } | undefined {
  const { problems = [], questions = [] } = design ?? {};
  const proposals = questions.filter(({ kind }) => kind === "proposal");
  if (problems.length > 0)
    return {
      section: "problems",
      text: "Correct the lines that kata cannot read, and grade again.",
    };
  if (proposals.length === 0) return undefined;
  return {
    section: "proposals",
    text:
      proposals.length === 1
        ? "Confirm the line above: if it says what you mean, copy it into the sheet, and grade again."
        : `Confirm the ${proposals.length} lines above: copy those that say what you mean into the sheet, and grade again.`,
  };
}

function isBlank(
  { id, lines }: ReportSection,
  { parsed, diagram }: WorksheetReport,
  toDo: readonly ListedToDo[],
): boolean {
  if (id === "estimates") return parsed.rows.filled === 0;
  if (id === "requests") return !diagram.isDrawn;
  const isToWrite = toDo.some(({ kind, part }) => kind === "fillIn" && part === id);
  return isToWrite && lines.length === 1 && lines[0]?.id === undefined;
}
