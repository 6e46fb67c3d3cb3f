import type { Part, WorksheetReport, WrittenPart } from "../../../../graders/designs/index.ts";
import { apiLines } from "../../../ui/worksheet/api-lines.ts";
import { dataModelLines } from "../../../ui/worksheet/data-model-lines.ts";
import { estimateLines } from "../../../ui/worksheet/estimate-lines.ts";
import type { ReportLine } from "../../../ui/worksheet/report-line.ts";
import { withoutTicks } from "../../../ui/worksheet/report-sections.ts";
import { type Part as SheetPart, readParts } from "../text/read-parts.ts";

/** The worksheet parts that earn points in addition to the design. */
export const GRADED_PARTS = [
  { id: "estimates", section: "estimates", linesOf: estimateLines },
  { id: "dataModel", section: "data model", linesOf: dataModelLines },
  { id: "api", section: "api", linesOf: apiLines },
] as const;

/** The feedback lines for a graded part. */
export function partLines(report: WorksheetReport, id: WrittenPart): ReportLine[] {
  const lines = GRADED_PARTS.find((it) => it.id === id)?.linesOf(report, "app") ?? [];
  const isFailing = report.design?.hasLoad === true && !report.reached;
  return (isFailing ? withoutTicks(id, lines) : lines).map((line) =>
    inBoardColors(report, id, line),
  );
}

/** Downgrades a wrong item from red to amber, unless its part prevents a pass. */
export function inBoardColors(
  { emptyParts }: WorksheetReport,
  section: string,
  line: ReportLine,
): ReportLine {
  const isPart = section === "practice" || GRADED_PARTS.some(({ id }) => id === section);
  const isMinor = isPart && line.title === undefined && !emptyParts.some((it) => it === section);
  return isMinor && line.mark === "bad" ? { ...line, mark: "part" } : line;
}

/** The first code block or table of a graded part. */
export function firstFieldOf(text: string, id: Part): SheetPart | undefined {
  const { section } = GRADED_PARTS.find((it) => it.id === id) ?? {};
  return readParts(text).find(
    (it) => it.section === section && (it.token === undefined || it.token.type === "table"),
  );
}
