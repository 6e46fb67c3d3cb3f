import { readColumnValues, storeColumnValues } from "../../designs/problem/column-values.ts";
import { findName } from "../../designs/text/names.ts";
import { attributePhrases } from "../../designs/syntax/drawing/print-phrase.ts";
import { rowsIn } from "../edit/board-contents.ts";
import { addRows } from "../edit/edit-rows.ts";
import { findTable } from "../../designs/syntax/board/edit-tables.ts";
import { meaningKey } from "../../designs/syntax/writer/meaning-key.ts";
import { codeOf } from "../edit/step-words.ts";
import { lostOf } from "../edit/keep-drawing.ts";
import { readBoard } from "../../designs/syntax/board/read-board.ts";
import { WRITE_VERBS } from "../../designs/syntax/phrases/phrase-table.ts";
import { settingPhrase, takeClauses } from "../../designs/syntax/phrases/take-clauses.ts";
import { TIMING } from "../../designs/syntax/phrases/timing-phrases.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import type { LineNote } from "./line-notes.ts";
import {
  dataAt,
  type LinePart,
  lineOf,
  type LinePlace,
  readingAt,
  type StepLine,
} from "./step-line.ts";
import type { StepPlace } from "./write-label.ts";

/**
 * Keeps a table in its box when an edit removes the last step that used it. A box's data is partly
 * derived from steps, so the table would otherwise disappear from the board.
 */
export function withTablesKept(text: string, start: LinePlace): string {
  if (typeof start.at === "number") return text;
  const lost = lostOf(dataAt(start), dataAt({ ...start, text })).filter((it) =>
    findTable(text, it),
  );
  return addRows(text, start.at.to, lost);
}

/**
 * Returns notes on an edit's effects: the data that it adds to the step's target, and the
 * operations and clauses that it removes from the step.
 */
export function differences(before: LinePlace, after: StepPlace): LineNote[] {
  const notes: LineNote[] = [];
  const [old, now, owner] = [lineOf(before), lineOf(after), after.at.to];
  const rows = rowsIn(readBoard(before.text), owner);
  for (const { verb, data: name } of now.parts)
    if (isAccess(verb) && !findName(rows, name))
      notes.push({ rule: "new-data", params: { name, owner } });
  for (const { verb, data } of old.parts)
    if (verb !== "" && data !== "" && now.parts.every((it) => !findName([it.data], data)))
      notes.push({ rule: "removed", params: { name: `${verb} ${data}` } });
  for (const name of clausesOf(old))
    if (!clausesOf(now).includes(name)) notes.push({ rule: "removed", params: { name } });
  for (const part of old.parts) {
    const kept = now.parts.find(({ data }) => findName([data], part.data));
    for (const name of kept ? attributePhrases(lostWithoutPhrase(part, kept)) : [])
      notes.push({ rule: "removed", params: { name } });
  }
  const { at } = before;
  if (
    typeof at !== "number" &&
    at.from === after.at.from &&
    at.to === owner &&
    meaningKey(old) === meaningKey(now) &&
    valuesKey(old) === valuesKey(now)
  )
    notes.push({ rule: "unchanged", params: { name: "" } });
  return notes;
}

/** A key for what the attributes leave out: the values that are no constants, a Redis key, and a check. */
function valuesKey({ parts }: StepLine): string {
  const values = parts.map(({ statement: it, check }) =>
    it?.kind === "access" ? [it.set, it.condition?.expr, it.command, check] : [it, check],
  );
  return JSON.stringify(values);
}

/** Returns a note for each SQL statement or Redis command that an edit has replaced by kata's words. */
export function rewrittenCode(before: LinePlace, after: StepPlace): LineNote[] {
  const codesIn = (place: LinePlace): string[] => {
    const { at } = place;
    return typeof at === "number"
      ? []
      : readingAt(place, at).parts.flatMap((it) => codeOf(at, it) ?? []);
  };
  const commands = codesIn(after).map((code) => code.split(" ")[0]);
  return [...new Set(codesIn(before))]
    .filter((code) => /^\p{Lu}/u.test(code) && !commands.includes(code.split(" ")[0]))
    .map((name) => ({ rule: "rewritten", params: { name } }));
}

/** A line's phrases, without those for the mode that its verb says. */
function clausesOf({ parts, timing }: StepLine): string[] {
  const clauses = parts.flatMap(({ attributes }) => takeClauses(new Map(attributes)));
  const modes = [...WRITE_VERBS.values()].map((mode) => settingPhrase("mode", mode));
  return [...clauses.filter((it) => !modes.includes(it)), ...takeClauses(new Map(timing), TIMING)];
}

/**
 * Returns the attributes that `old` has and `now` lacks, among those that have no phrase,
 * such as `set` values and `where` conditions.
 */
function lostWithoutPhrase(old: LinePart, now: LinePart): Record<string, string> {
  const left = new Map(old.attributes);
  takeClauses(left);
  // Skip `column`, which is already reported as part of the guard's or the key's phrase.
  left.delete("column");
  const lost: Record<string, string> = {};
  for (const [name, value] of left) {
    const stated = now.attributes.get(name);
    const columns = readColumnValues(stated).map(({ column }) => column);
    const values = readColumnValues(value).filter(({ column }) => !columns.includes(column));
    if (stated === undefined) lost[name] = value;
    else if (columns.length > 0 && values.length > 0) lost[name] = storeColumnValues(values);
  }
  return lost;
}
