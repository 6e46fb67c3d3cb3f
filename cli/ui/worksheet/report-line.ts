import {
  type Diagnostic,
  type FrontEndName,
  type Finding,
  type IncidentResult,
  type OpenQuestion,
  type Replay,
  type Run,
  textOf,
} from "../../../graders/designs/index.ts";
import { truncate } from "../text/fit.ts";
import type { MARKS } from "../text/marks.ts";
import { textWidth } from "../text/style.ts";

/** One item of a report: a mark, then text with a hanging indent. */
export interface ReportLine {
  readonly mark: keyof typeof MARKS;
  /** The item's number in an ordered list. */
  readonly number?: number;
  /** The worksheet line that the item is about. The terminal prints its number, and the app links to it. */
  readonly line?: number | undefined;
  /** What the item is about, such as an estimate or a request. */
  readonly subject?: string | undefined;
  /** The subject's display name in the app and on pages, if the subject is an ID. */
  readonly label?: string | undefined;
  /** Replaces the subject, for an item that has a name in words, such as `A machine dies`. */
  readonly title?: string;
  /** The main text, worded for the report's front end. */
  readonly text: string;
  /** The list that the text introduces. */
  readonly items?: readonly Pick<ReportLine, "line" | "label" | "text">[];
  /** The ID of the item's expectation, used to dispute or override its result. */
  readonly id?: string;
  /** Lines to copy into the sheet, which are never wrapped. */
  readonly code?: readonly string[];
  /** Lines to show below the item. */
  readonly steps?: readonly string[];
  /** For each of `steps`, a note to show beside it in gray, or "". */
  readonly stepNotes?: readonly string[] | undefined;
  /** The fault that the item states. */
  readonly fault?: Finding;
  /** The question that the item asks, or whose assumed answer it states. */
  readonly question?: OpenQuestion;
  /** The executed run that fails with `fault`. */
  readonly run?: Run;
  /** An example that demonstrates `fault`. */
  readonly replay?: Replay;
  /** The run of the incident that the design has failed. */
  readonly incident?: IncidentResult;
  /** An explanation, or advice on what to do. */
  readonly more?: string | undefined;
}

/** The first line of an item, such as `line 12 api.post: …`. The app shows labels for IDs, and no line numbers. */
export function headline(item: ReportLine, frontEnd: FrontEndName): string {
  const text = unnumbered(item, frontEnd);
  return item.number === undefined ? text : `${item.number}. ${text}`;
}

function unnumbered(
  { line, subject, label, title, text, items }: ReportLine,
  frontEnd: FrontEndName,
): string {
  const isApp = frontEnd === "app";
  if (title !== undefined) {
    const lead = isApp || !line ? title : `${title} (line ${line})`;
    // A title may be one of the task's questions, which takes no colon.
    return /[.?]$/.test(lead) ? `${lead} ${text}` : `${lead}: ${text}`;
  }
  const prefix = isApp ? [label ?? subject] : [line && `line ${line}`, subject];
  const list = items?.map((it) =>
    isApp
      ? (it.label ?? it.text)
      : it.line === undefined
        ? it.text
        : `${it.text} (line ${it.line})`,
  );
  return [prefix.filter(Boolean).join(" "), text, list?.join(", ")].filter(Boolean).join(": ");
}

/** An item for a page: what it is about, in words instead of an ID, and what is said about that. */
export function inWords({ title, label, subject, text, items }: ReportLine): {
  readonly name: string;
  readonly text: string;
} {
  const entries = items?.map((it) => (it.label ?? it.text) + (it.line ? ` (line ${it.line})` : ""));
  const said = entries === undefined ? text : `${text}: ${entries.join(", ")}`;
  const name = title ?? label ?? subject ?? "";
  return { name: name === "" || said === "" || /[.?]$/.test(name) ? name : `${name}:`, text: said };
}

/** One line that lists `items`, or no line if there are none. */
export function listLine(
  mark: ReportLine["mark"],
  text: string,
  items: NonNullable<ReportLine["items"]>,
): ReportLine[] {
  return items.length === 0 ? [] : [{ mark, text, items }];
}

export function textsOf(diagnostics: readonly Diagnostic[], frontEnd: FrontEndName): string {
  return diagnostics.map((it) => textOf(it, frontEnd)).join(" ");
}

export function markOf(credit: number): ReportLine["mark"] {
  return credit > 1 - 1e-9 ? "good" : credit > 0 ? "part" : "bad";
}

const MAX_QUOTE_WIDTH = 70;

export function quoted(text: string): string {
  return `"${textWidth(text) <= MAX_QUOTE_WIDTH ? text : `${truncate(text, MAX_QUOTE_WIDTH - 1)}…`}"`;
}
