import { createRequire } from "node:module";
import type StringWidth from "string-width";

/** Terminal text styles. No other file writes color codes. */
export interface Style {
  /** Whether styles are on. If not, a symbol must convey what a color would. */
  readonly color: boolean;
  bold(text: string): string;
  dim(text: string): string;
  italic(text: string): string;
  underline(text: string): string;
  red(text: string): string;
  green(text: string): string;
  yellow(text: string): string;
  cyan(text: string): string;
}

export function createStyle(color: boolean): Style {
  const sgr = (on: number, off: number) => (text: string) =>
    color && text !== "" ? `\u001B[${on}m${text}\u001B[${off}m` : text;
  return {
    color,
    bold: sgr(1, 22),
    dim: sgr(2, 22),
    italic: sgr(3, 23),
    underline: sgr(4, 24),
    red: sgr(31, 39),
    green: sgr(32, 39),
    yellow: sgr(33, 39),
    cyan: sgr(36, 39),
  };
}

// oxlint-disable-next-line no-control-regex -- escape sequences begin with a control character
const SGR = /\u001B\[[\d;]*m/g;

/** ASCII, European letters, and the symbols that kata prints: each takes one column. */
const NARROW =
  // oxlint-disable-next-line no-control-regex -- a tab counts as one column
  /^[\u0000-\u007F\u00A0-\u00AC\u00AE-\u02FF\u0370-\u0482\u2010-\u2027\u2070-\u209F\u2190-\u22FF\u2500-\u259F✓✗]*$/;

const require = createRequire(import.meta.url);
let stringWidth: typeof StringWidth | undefined;

/** The number of terminal columns that the text takes, ignoring styles. */
export function textWidth(text: string): number {
  const visible = text.replace(SGR, "");
  if (isNarrow(visible)) return visible.length;
  // Loaded on demand: building its Unicode tables takes longer than all of `kata list`.
  stringWidth ??= (require("string-width") as { default: typeof StringWidth }).default;
  return stringWidth(visible.replaceAll("\t", " "));
}

/** Whether the text is known to take one column per UTF-16 code unit. */
export function isNarrow(text: string): boolean {
  return NARROW.test(text);
}
