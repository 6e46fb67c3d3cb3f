import Papa from "papaparse";
import { withoutControls } from "../../../graders/model/index.ts";

export type Cell = string | number | undefined;

/** Without the byte order mark, Excel does not read UTF-8. */
export const BYTE_ORDER_MARK = "\uFEFF";

/** Unlike the library's own pattern, it also finds a formula after spaces, or with a line break in it. */
const FORMULA = /^(\s*[=+\-@]|[\t\r])/;

/** Formats rows as CSV. Text never becomes a formula or a terminal control sequence. */
export function csvText(rows: readonly (readonly Cell[])[]): string {
  const plain = rows.map((row) =>
    row.map((it) => (typeof it === "string" ? withoutControls(it) : it)),
  );
  // Quotes all text, as some spreadsheets split at semicolons.
  const quotes = (cell: Cell): boolean => typeof cell === "string" && cell !== "";
  return plain
    .map((row) => `${Papa.unparse([row], { quotes, escapeFormulae: FORMULA })}\r\n`)
    .join("");
}
