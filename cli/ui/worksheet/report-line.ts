import type { Face } from "../../../graders/designs/messages/message.ts";
import { truncate } from "../text/fit.ts";
import type { MARKS } from "../text/marks.ts";
import { textWidth } from "../text/style.ts";

/** One item of a report: a mark, then text with a hanging indent. */
export interface ReportLine {
  readonly mark: keyof typeof MARKS;
  /** The line of the sheet that it is about. The terminal prints its number, and the app links to it. */
  readonly line?: number | undefined;
  /** What it is about, such as an estimate or a request. */
  readonly subject?: string | undefined;
  /** Worded for the face that the report was built for. */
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

/** The first line of an item, such as `line 12 api.post: …`. The app shows no line numbers. */
export function headline({ line, subject, text }: ReportLine, face: Face): string {
  const place = line === undefined || face === "app" ? undefined : `line ${line}`;
  const prefix = [place, subject].filter((part) => part !== undefined).join(" ");
  return prefix === "" ? text : `${prefix}: ${text}`;
}

export function markOf(credit: number): ReportLine["mark"] {
  return credit > 1 - 1e-9 ? "good" : credit > 0 ? "part" : "bad";
}

const MAX_QUOTE_WIDTH = 70;

export function quoted(text: string): string {
  return `"${textWidth(text) <= MAX_QUOTE_WIDTH ? text : `${truncate(text, MAX_QUOTE_WIDTH - 1)}…`}"`;
}
