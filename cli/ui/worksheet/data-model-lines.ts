import {
  type EntityVerdict,
  PRIMARY,
} from "../../../graders/designs/data-model/judge-data-model.ts";
import type { WorksheetReport } from "../../../graders/designs/grading/worksheet-report.ts";
import { type ReportLine, markOf, quoted } from "./report-line.ts";

const MAX_UNUSED = 8;

/** Each entity with the table that matched it, or the names that were looked for. */
export function dataModelLines({
  dataModel: { entities, unused },
  isRevealed,
}: WorksheetReport): ReportLine[] {
  if (unused.length === 0 && entities.every(({ line }) => line === undefined)) {
    return [
      {
        mark: "warning",
        text: "no table was read; write each on a line of its own, like orders(id pk, userId, total)",
      },
    ];
  }
  const others = unused
    .slice(0, MAX_UNUSED)
    .map(({ text, line }) => `${quoted(text)} (line ${line})`);
  return [
    ...entities
      .filter(({ required, line }) => required || line !== undefined)
      .map((it) => entityLine(it, isRevealed)),
    ...(others.length === 0
      ? []
      : [{ mark: "none" as const, text: `not asked for: ${others.join(", ")}` }]),
  ];
}

function entityLine(entity: EntityVerdict, isRevealed: boolean): ReportLine {
  const {
    required,
    credit,
    line,
    evidence = "",
    merged,
    missingColumns,
    missingKeys,
    lookedFor,
  } = entity;
  const id = `dataModel.${entity.id}`;
  if (line === undefined) {
    const why = merged
      ? "its columns are in another table, but it needs one of its own"
      : "no table found; add one with this name";
    return {
      id,
      mark: "bad",
      text: `${id}: ${why}`,
      more: isRevealed ? `looked for ${lookedFor.join(", ")}` : "",
    };
  }
  const text = `line ${line} ${id}: ${quoted(evidence)}`;
  if (!required) return { mark: "none", text: `${text} (optional)` };
  const lacks = [
    ...(missingColumns.length === 0 ? [] : [`no ${missingColumns.join(", ")}`]),
    ...(missingKeys.length === 0 ? [] : [`no way to find rows by ${missingKeys.join(", ")}`]),
  ];
  const counts = [
    ...(missingColumns.length === 0
      ? []
      : [
          `lacks ${missingColumns.length === 1 ? "a column" : `${missingColumns.length} columns`} that its requests need (--reveal says which)`,
        ]),
    ...new Set(
      missingKeys.map((key) =>
        key === PRIMARY
          ? "write `pk` after the column or columns that identify a row, as in `id pk`"
          : "write `index` after the column that its rows are looked up by, as in `customerId index`",
      ),
    ),
  ];
  return { id, mark: markOf(credit), text, more: (isRevealed ? lacks : counts).join("; ") };
}
