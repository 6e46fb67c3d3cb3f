import type { OperationVerdict } from "../../../graders/designs/api/judge-api.ts";
import type { WorksheetReport } from "../../../graders/designs/grading/worksheet-report.ts";
import { type ReportLine, markOf, quoted } from "./report-line.ts";

const MAX_UNUSED = 8;

/** Each expected operation with the line that matched it, or an example of one that would. */
export function apiLines({
  api: { operations, unused },
  isRevealed,
}: WorksheetReport): ReportLine[] {
  if (unused.length === 0 && operations.every(({ line }) => line === undefined)) {
    return [
      {
        mark: "warning",
        text: "no operation was read; write each on a line of its own, like POST /orders or createOrder(items)",
      },
    ];
  }
  const more = unused.length - MAX_UNUSED;
  return [
    ...operations
      .filter(({ required, line }) => required || line !== undefined)
      .map((it) => operationLine(it, isRevealed)),
    ...unused.slice(0, MAX_UNUSED).map(({ line, text }): ReportLine => ({
      mark: "none",
      text: `line ${line} ${quoted(text)}: not asked for`,
    })),
    ...(more > 0 ? [{ mark: "none" as const, text: `… and ${more} more` }] : []),
  ];
}

function operationLine(
  { id: name, label, required, credit, line, evidence = "", lacking, lookedFor }: OperationVerdict,
  isRevealed: boolean,
): ReportLine {
  const id = `api.${name}`;
  if (line === undefined)
    return {
      id,
      mark: "bad",
      text: `${id}: no operation found for "${label}"`,
      more: isRevealed ? `looked for one like ${lookedFor}` : "",
    };
  const text = `line ${line} ${id}: ${quoted(evidence)}`;
  if (!required) return { mark: "none", text: `${text} (optional)` };
  return {
    id,
    mark: markOf(credit),
    text,
    more: lacking.length === 0 ? "" : `this operation still needs: ${lacking.join(", ")}`,
  };
}
