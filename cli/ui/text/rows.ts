import { textWidth } from "./style.ts";

/** The rows that text takes on screen, where a line that is too wide runs on in the next row. */
export function rowsOf(text: string, columns: number): number {
  return text
    .split("\n")
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(textWidth(line) / columns)), 0);
}

/** Replaces the middle of text that takes more than `rows` with the line `gap`. */
export function cutMiddle(text: string, gap: string, columns: number, rows: number): string {
  if (rowsOf(text, columns) <= rows) return text;
  const take = (lines: readonly string[], maxRows: number): string[] => {
    let used = 0;
    return lines.filter((line) => (used += rowsOf(line, columns)) <= maxRows);
  };
  const lines = text.split("\n");
  const head = [...take(lines, rows >> 1), gap];
  const tail = take(lines.reverse(), rows - rowsOf(head.join("\n"), columns));
  return [...head, ...tail.reverse()].join("\n");
}
