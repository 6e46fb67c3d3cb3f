import { isNarrow, textWidth } from "./style.ts";

/** Like `String.prototype.padEnd`, but counts terminal columns. */
export function padEnd(text: string, width: number): string {
  return text + padding(text, width);
}

/** Like `String.prototype.padStart`, but counts terminal columns. */
export function padStart(text: string, width: number): string {
  return padding(text, width) + text;
}

/** The start of one unstyled line, at most `width` columns wide. Never splits a character. */
export function truncate(text: string, width: number): string {
  if (isNarrow(text)) return text.slice(0, width);
  let start = "";
  for (const { segment } of new Intl.Segmenter().segment(text)) {
    if (textWidth(start + segment) > width) break;
    start += segment;
  }
  return start;
}

/** Unstyled text on one line of at most `width` columns, with an ellipsis if it was cut. */
export function ellipsize(text: string, width: number): string {
  const line = text.replaceAll(/\s*\n\s*/g, " ");
  return textWidth(line) <= width ? line : `${truncate(line, Math.max(1, width - 1))}…`;
}

/** The end of one unstyled line, at most `width` columns wide. Never splits a character. */
export function truncateStart(text: string, width: number): string {
  if (isNarrow(text)) return text.slice(Math.max(0, text.length - width));
  const characters = new Intl.Segmenter().segment(text);
  let start = text.length;
  for (;;) {
    const previous = characters.containing(start - 1)?.index;
    if (previous === undefined || textWidth(text.slice(previous)) > width) return text.slice(start);
    start = previous;
  }
}

function padding(text: string, width: number): string {
  return " ".repeat(Math.max(0, width - textWidth(text)));
}
