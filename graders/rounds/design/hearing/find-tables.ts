import { readEntities } from "../../../designs/sheet/tables/parse-entities.ts";
import type { WrittenEntity } from "../../../designs/design/written-entity.ts";
import { followBrackets, splitOutside } from "../../../designs/text/brackets.ts";
import type { SheetEntry } from "../sheet-entries.ts";
import { blocksFrom, hasOpenBracket, untilSentenceEnds } from "./passages.ts";

/* Cuts tables out of a message. The sheet's own reader decides whether each is one. */

const NAME = String.raw`[\p{L}_][\p{L}\p{N}_]*`;
const OPENING =
  /(?<index>\b(?:unique )?index\b(?: \w+)? on )?(?<create>\bcreate table (?:if not exists )?)?(?<![\w/.{:-])(?<name>[\p{L}_][\p{L}\p{N}_]*)(?: table)?(?<gap>:? ?)[({]/giu;
/** `a urls table with key and url` anywhere in a sentence, or `urls: key, url` and `Urls has key, url` at its start. */
const LISTED = new RegExp(
  String.raw`(?:(?<name>${NAME}) table|^(?:(?:then|and|also|plus|an?|the|tables?:),? )*(?<first>${NAME}))` +
    String.raw`(?::| (?:[-–—=]|->|with|has|holds|stores):?) (?:[^:]*: )?(?<columns>[^:]+)$`,
  "iu",
);
const KEY_MARK = /\b(?:pk|fk|primary key|partition key|sort key|unique|index)\b/i;
const ID_COLUMN = /^(?:id|key|code|hash)$|_(?:id|key|code)$|[a-z](?:I[dD]|Key|Code)$/;
/** Keys may follow a table's brackets. */
const KEY_CLAUSE =
  /^[\s,]*(?:(?:with|and) (?:an? )?)?(?:partition|shard|sort|cluster|index|primary|unique|pk\b)/i;
const NO_NAME =
  /^(?:tables?|entities|schema|model|columns|fields|key|pk|unique|index|with|and|by|on|of|is)$/i;
const MAX_COLUMN_WORDS = 4;

/**
 * The entries for the tables and indexes in a message. A table replaces the table of the same name.
 * @param written the data model as it is
 * @param isAsked whether the data model is the topic. Otherwise only a table with a marked key counts,
 *   since `hash(url, salt)` is no table.
 */
export function findTables(message: string, written: string, isAsked: boolean): SheetEntry[] {
  const known = readEntities(written, 1).entities;
  const laidOut = isAsked && message.includes("\n") ? tablesOnLines(message) : [];
  const bracketed = laidOut.length > 0 ? laidOut : bracketedTables(message, isAsked);
  const texts =
    bracketed.length === 0 && (isAsked || /\btable\b/i.test(message))
      ? listedTables(message)
      : bracketed;
  const names = [...known, ...texts.flatMap(tablesIn)].map(({ name }) => name.toLowerCase());
  const tables = texts.map((text) => {
    const name = tablesIn(text)[0]?.name.toLowerCase();
    const old = known.find((it) => it.name.toLowerCase() === name);
    return { text, replaces: old === undefined ? "" : ownLines(written, old) };
  });
  const indexes = indexesIn(message, names)
    .filter((text) => !written.includes(text))
    .map((text) => ({ text, replaces: "" }));
  return [...tables, ...indexes].map((entry) => ({ part: "dataModel", ...entry }));
}

function tablesIn(text: string): WrittenEntity[] {
  return readEntities(text, 1).entities.filter(({ columns }) => columns.length > 0);
}

/** A message of several lines may be in any layout that a sheet takes. */
function tablesOnLines(message: string): string[] {
  const tables = tablesIn(message);
  const starts = tables.map(({ line }) => line);
  const isModel = tables.some(hasKey) && new Set(starts).size === starts.length;
  return isModel && !/^\s*\|/m.test(message) ? blocksFrom(message, starts) : [];
}

function bracketedTables(message: string, isAsked: boolean): string[] {
  const openings = outermostOpenings(message);
  return openings.flatMap(({ from, end, inside, index, create, name = "", gap }, at) => {
    if (index !== undefined || NO_NAME.test(name)) return [];
    const next = openings.slice(at + 1).find((it) => !NO_NAME.test(it.name ?? ""));
    const tail = untilSentenceEnds(message.slice(end, next?.from));
    // With a result, it is an operation.
    if (/^\s*(?:->|=>|→|returns\b)/.test(tail)) return [];
    const keys = KEY_CLAUSE.test(tail) ? tail : "";
    const text = `${create === undefined ? `${name}(${inside})` : message.slice(from, end)}${keys}`;
    const [table] = tablesIn(text);
    if (table === undefined || table.columns.length < 2) return [];
    const isMarked = create !== undefined || keys !== "" || KEY_MARK.test(inside);
    // With a space before its bracket, "Redis (fast, cheap)" is a remark.
    return isMarked || (isAsked && (gap === "" || hasKey(table))) ? text : [];
  });
}

type Opening = { readonly from: number; readonly end: number; readonly inside: string } & Partial<
  Readonly<Record<"index" | "create" | "name" | "gap", string>>
>;

function outermostOpenings(message: string): Opening[] {
  const found: Opening[] = [];
  for (const { index: from, 0: head, groups } of message.matchAll(OPENING)) {
    const start = from + head.length;
    const { end } = followBrackets(message.slice(start), 1);
    if (end === -1 || from < (found.at(-1)?.end ?? 0)) continue;
    const inside = message.slice(start, start + end).trim();
    found.push({ ...groups, from, end: start + end + 1, inside });
  }
  return found;
}

function listedTables(message: string): string[] {
  return message.split(/[;\n]|\.(?:\s|$)/).flatMap((sentence) => {
    const { first = "", name = first, columns = "" } = LISTED.exec(sentence.trim())?.groups ?? {};
    const list = splitOutside(
      columns
        .replace(/,? and /g, ", ")
        .replace(/, which is /g, " ")
        .replace(/\bindexed (?:by|on) (\w+)/, "index ($1)"),
    ).map((it) => it.replace(/^(?:an?|the) /i, ""));
    if (NO_NAME.test(name) || list.some((it) => it.split(" ").length > MAX_COLUMN_WORDS)) return [];
    const text = `${name}(${list.join(", ")})`;
    const [table] = tablesIn(text);
    return table !== undefined && table.columns.length >= 2 && hasKey(table) ? text : [];
  });
}

function indexesIn(message: string, tables: readonly string[]): string[] {
  if (message.includes("\n")) return [];
  return outermostOpenings(message).flatMap(({ index, name = "", inside }) =>
    index === undefined || !tables.includes(name.toLowerCase())
      ? []
      : `CREATE ${/unique/i.test(index) ? "UNIQUE " : ""}INDEX ON ${name} (${inside});`,
  );
}

function hasKey({ columns }: WrittenEntity): boolean {
  return columns.some(({ name, isKey }) => isKey || ID_COLUMN.test(name));
}

/** A table's declaration, without the keys and answers that follow it. */
function ownLines(written: string, { line }: WrittenEntity): string {
  const { entities, answers } = readEntities(written, 1);
  const next = Math.min(
    ...[...entities, ...answers].map((it) => (it.line > line ? it.line : Infinity)),
  );
  const lines = written.split("\n").slice(line - 1, next - 1);
  const isBracketed = /[({]/.test(lines[0] ?? "");
  const last = lines.findIndex((_, at) =>
    isBracketed
      ? !hasOpenBracket(lines.slice(0, at + 1).join("\n"))
      : (lines[at + 1] ?? "").trim() === "",
  );
  return lines.slice(0, last + 1 || undefined).join("\n");
}
