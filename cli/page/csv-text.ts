import { withoutControls } from "../terminal/style.ts";

export type Cell = string | number | undefined;

/** Without the byte order mark, Excel does not read UTF-8. */
export const FOR_EXCEL = "\uFEFF";

/** Rows as CSV, in which text stays text and cannot steer a terminal. */
export function csvText(rows: readonly (readonly Cell[])[]): string {
  return rows.map((row) => `${row.map(csvCell).join(",")}\r\n`).join("");
}

/** Always quoted, as some spreadsheets split at semicolons. A would-be formula gets an apostrophe. */
function csvCell(value: Cell = ""): string {
  if (typeof value === "number" || value === "") return String(value);
  const plain = withoutControls(value);
  const text = /^(\s*[=+\-@]|[\t\r])/.test(plain) ? `'${plain}` : plain;
  return `"${text.replaceAll('"', '""')}"`;
}
