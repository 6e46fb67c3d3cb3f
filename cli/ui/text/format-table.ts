import { padEnd, padStart } from "./fit.ts";
import { type Style, textWidth } from "./style.ts";
import { wrap } from "./wrap.ts";

const GAP = "  ";

/** Aligns cells in columns under the first row. If that is too wide, prints each row as a list. */
export function formatTable(
  cells: readonly (readonly string[])[],
  align: readonly ("left" | "right" | "center" | null)[],
  width: number,
  style: Style,
): string {
  const [header = [], ...rows] = cells;
  const widths = header.map((_, column) =>
    Math.max(...cells.map((row) => textWidth(row[column] ?? ""))),
  );
  const total = widths.reduce((sum, cell) => sum + cell + GAP.length, -GAP.length);
  if (total > width) {
    const item = (cell: string, column: number): string =>
      wrap(header[column] ? `${header[column]}: ${cell}` : cell, width, "", GAP);
    return rows.map((row) => row.map(item).join("\n")).join("\n\n");
  }
  const line = (row: readonly string[]): string =>
    row
      .map((cell, column) =>
        (align[column] === "right" ? padStart : padEnd)(cell, widths[column] ?? 0),
      )
      .join(GAP)
      .trimEnd();
  const rule = style.dim(widths.map((cell) => "-".repeat(cell)).join(GAP));
  return [style.bold(line(header)), rule, ...rows.map(line)].join("\n");
}
