import { truncate } from "../text/fit.ts";
import type { MARKS } from "../text/marks.ts";
import { textWidth } from "../text/style.ts";

/** One item of a report: a mark, then text with a hanging indent. */
export interface ReportLine {
  readonly mark: keyof typeof MARKS;
  readonly text: string;
  /** The expectation that it refers to, for a ruling. */
  readonly id?: string;
  /** Lines to copy into the sheet, which are never wrapped. */
  readonly code?: readonly string[];
  /** Lines of their own below it. */
  readonly steps?: readonly string[];
  /** What it means, or what to do about it. */
  readonly more?: string | undefined;
}

export function markOf(credit: number): ReportLine["mark"] {
  return credit > 1 - 1e-9 ? "good" : credit > 0 ? "part" : "bad";
}

const MAX_QUOTE_WIDTH = 70;

export function quoted(text: string): string {
  return `"${textWidth(text) <= MAX_QUOTE_WIDTH ? text : `${truncate(text, MAX_QUOTE_WIDTH - 1)}…`}"`;
}
