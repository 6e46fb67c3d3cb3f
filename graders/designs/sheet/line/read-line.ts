import { normalizeCell, SPELLED_NUMBER } from "../../quantity/normalize-cell.ts";
import { findName } from "../../text/names.ts";
import { attributeProblem } from "../drawing/attribute-problem.ts";
import { readPairs } from "../reader/brackets.ts";
import { isAccess } from "../reader/verb-table.ts";
import { findBox, readBoard } from "../edit/read-board.ts";
import { type Phrase, PHRASES } from "../phrases/phrase-table.ts";
import { leadingPhrase } from "../phrases/read-phrase.ts";
import { dataAt, readOperation } from "./read-operation.ts";
import { lineOf, type LinePart, type LinePlace, type StepLine } from "./step-line.ts";
import { TIMING } from "../phrases/timing-phrases.ts";

/** What a user has typed for a step. */
export interface TypedLine extends StepLine {
  from: string | undefined;
  to: string | undefined;
  /** The text after `[]`. */
  readonly comment: string | undefined;
  /** The words that belong to no phrase. */
  readonly unread: { readonly words: string; readonly part: LinePart }[];
  /** The columns and fields that the phrases name, each with its phrase as typed. */
  readonly names: {
    readonly name: string;
    readonly words: string;
    readonly pairs: Phrase["pairs"];
    readonly part: LinePart;
  }[];
}

/** `Caller -> Target:`, with any of Mermaid's arrows. */
export const ARROW: RegExp = /^([^:[<]*?) ?(--?>>?|--?\)|→) ?([^:]*?) ?(?:: ?|$)/;
/** An amount in words: "half an hour", but not "a second writer". */
const SPELLED_AMOUNT = new RegExp(
  String.raw`\b(?:half an?|an?(?! second (?!(?:and|with|so|then|to|before|after)\b)\w)|${SPELLED_NUMBER}) (?:second|minute|hour|day|time|attempt|retrie)s?\b(?: and a half)?`,
  "g",
);
const EXCLUSION = /(?:\b(?:skip|except|unless|no[nt]?|never)|n't)\b/gi;
/** A duration's part that a smaller unit follows: "1 min 30 s". */
const DURATION_PART =
  /(?<=\d) ?(d|days?|h|hrs?|hours?|m|mins?|minutes?) (?:and (?!\d+ ?\w+ (?:timeout|ttl|backoff)))?(\d+) ?(?=(?:h|hr|hour|m|min|minute|s|sec|second)s?\b)/gi;
const LINE_PHRASES = [...PHRASES, ...TIMING];

export function tidyLine(typed: string): string {
  return typed
    .replaceAll("`", "")
    .replaceAll("’", "'")
    .replace(/\s+/g, " ")
    .trim()
    .replace(/\.$/, "")
    .replace(/^loop (every \S+) (.+?)(?: end)?$/, "$2, $1");
}

/** Rewrites the expressions that mean more than their single words, and puts amounts in digits. */
export function withoutIdioms(typed: string): string {
  return typed
    .replace(
      /\b(?:send|pass|include|attach|forward|reuse) ([\w ]+?id)\b[^,;]* so (?![^,;]*(?:not|n't) dedup)[^,;]*(?:dedup|duplicate|idempot|twice|double)[^,;]*/i,
      "dedupe on $1",
    )
    .replace(
      /(?<=([^,;]*))\b(?:but )?(?:skip|except|unless|(?:only )?if [\w ]*not?)\b[\w ]* (?:celebrit\w+|(?:biggest|big|popular|famous) accounts?)/i,
      // Two negations cancel out, as in "unless the author is not a celebrity".
      (words, before: string) =>
        (before + words).match(EXCLUSION)?.length === 1 ? "except for the biggest accounts" : words,
    )
    .replace(/\bonce (?:an?|per) (?=second|minute|hour|day)/, "every ")
    .replace(SPELLED_AMOUNT, (amount) => normalizeCell(amount))
    .replace(DURATION_PART, "$1$2")
    .replace(/(?<=retry (?:up to |at most )?)twice/, "2 times")
    .replace(/(?<=\d),(?=\d{3}(?!\d))/g, "")
    .replace(/\b(?:commit )?together or not at all/i, "in the same transaction")
    .replace(/\bon conflict ?\((\w+)\) do nothing/i, ", only if absent, dedupe on $1")
    .replace(
      /\b(?:atomically|together) with (?=the (?!lua|script))/i,
      "in the same transaction as ",
    );
}

/** A line without the clauses that give a reason or a rejected option. */
export function withoutReasons(typed: string): string {
  return withoutIdioms(typed)
    .replace(/(?<=same .*) on (?:every|each) (?:attempt|retry)| after \d+ (?:failures|errors)/, "")
    .replace(
      /,? \(?(?:so|because|since|otherwise|in case|which(?! server| machine)|(?:and )?retry on(?= conflict)|that way|instead of|rather than|to (?:avoid|prevent|keep|stop|protect|absorb|make|reduce|spread)) [^,;+]*/gi,
      "",
    )
    .replace(/, (?:say|about|like) (?=\d)/, " ")
    .replace(/\b(upsert(?: \w+)??) (?:keyed )?(?:on|by) (?!conflict)/i, "$1, dedupe on ");
}

/** Reads a line. Without an operation, or with `keepsOld`, its phrases are added to what the step already says. */
export function readLine(typed: string, place: LinePlace, keepsOld = false): TypedLine {
  const [head = "", from, arrow = "", to] = ARROW.exec(tidyLine(typed)) ?? [];
  const [label = "", comment] = tidyLine(typed)
    .slice(head.length)
    .split(/\[\](.*)/);
  const line: TypedLine = {
    from: from || undefined,
    to: to || undefined,
    comment: comment?.trim(),
    parts: [],
    timing: new Map(),
    unread: [],
    names: [],
  };
  // On a call to another server, "get followers" is a label and not a read.
  const callsServer =
    from && from !== to && findBox(readBoard(place.text), to)?.capacity.role === "logic";
  let part: LinePart | undefined;
  for (const piece of label.split("+").map((it) => it.trim().replace(/(?<=\S)\[/, " ["))) {
    const isFurtherData =
      isAccess(part?.verb) && findName([...dataAt(place), "outbox"], piece.split(/[ ,]/)[0] ?? "");
    const operation = readOperation(isFurtherData ? `${part?.verb} ${piece}` : piece, place);
    const isOperation = operation !== undefined && !(callsServer && isAccess(operation.part.verb));
    if (isOperation) {
      line.parts.push((part = operation.part));
      line.to = operation.box ?? line.to;
      if (keepsOld) inherit(part, line, lineOf(place));
    } else if (part === undefined) {
      Object.assign(line, lineOf(place));
      part = line.parts[place.part ?? 0] ?? {
        verb: arrow === "-->>" ? "reply" : "",
        data: "",
        attributes: new Map(),
      };
      if (line.parts.length === 0) line.parts.push(part);
    }
    readDetails(isOperation ? operation.rest : piece, part, line, place);
  }
  if (arrow.endsWith(")")) line.timing.set("async", "yes");
  return line;
}

/** Gives a retyped operation the attributes and timing that it had. */
function inherit({ verb, data, attributes }: LinePart, line: StepLine, old: StepLine): void {
  const same = old.parts.find((it) => it.verb === verb && it.data === data);
  if (same === undefined) return;
  for (const [name, value] of same.attributes) attributes.set(name, attributes.get(name) ?? value);
  for (const [name, value] of old.timing) line.timing.set(name, line.timing.get(name) ?? value);
}

/** Reads phrases and brackets. After an unknown word, which may be a negation, nothing is read until the next comma. */
function readDetails(text: string, part: LinePart, line: TypedLine, place: LinePlace): void {
  for (let rest = text; (rest = rest.replace(/^[ ,;]+/, "")) !== "";) {
    const [brackets, inside = ""] = /^\[([^\]]*)\]/.exec(rest) ?? [];
    const pairs = readPairs(inside);
    const phrase = wholePhraseIn(` ${rest}`);
    const words =
      brackets ??
      (phrase ? rest.slice(0, phrase.length - 1) : (/^.[^,;[]*/.exec(rest)?.[0] ?? rest));
    rest = rest.slice(words.length);
    // What the step already states, such as an answer from an older edition, must not block an edit.
    const added = pairs.filter(([name, value]) =>
      lineOf(place).parts.every((it) => it.attributes.get(name) !== value),
    );
    if (brackets && !added.some((pair) => attributeProblem(place.subject.task, ...pair)))
      for (const [name, value] of pairs) part.attributes.set(name, value);
    else if (phrase === undefined) line.unread.push({ words: words.trim(), part });
    else
      state(TIMING.some((it) => it.text === phrase.text) ? line.timing : part.attributes, phrase);
    // An upsert would overwrite the duplicate that its new constraint is meant to refuse.
    if (phrase && isUpsert(part, true) && lineOf(place).parts.some((it) => isUpsert(it, false)))
      part.attributes.set("mode", "insert");
    if (phrase?.text.includes("{column}"))
      line.names.push({ name: phrase.filler, words, pairs: phrase.pairs, part });
  }
}

function isUpsert({ attributes }: LinePart, isUnique: boolean): boolean {
  return (
    attributes.get("mode") === "overwrite" && (attributes.get("guard") === "unique") === isUnique
  );
}

/** The phrase that starts a text, unless the next word begins a longer form: "with a unique constraint on". */
function wholePhraseIn(text: string): ReturnType<typeof leadingPhrase> {
  const phrase = leadingPhrase(text, LINE_PHRASES);
  const rest = text.slice(phrase?.length);
  const longer = `${phrase?.text}${/^ \w+/.exec(rest)?.[0]} `;
  const goesOn =
    PHRASES.some((it) => it.text.startsWith(longer)) && !leadingPhrase(rest, LINE_PHRASES);
  return goesOn ? undefined : phrase;
}

/** Adds a phrase's attributes, and removes those that it contradicts. `column` belongs to a client's key, or else to the guard. */
function state(attributes: Map<string, string>, { pairs }: Phrase): void {
  const added = new Map(pairs);
  const [guard, key] = [added.get("guard"), added.get("key")];
  const hasClientKey = attributes.get("key") === "caller";
  const comparesRow = guard === "state" || guard === "version";
  if (comparesRow && attributes.get("guard") === "unique") attributes.delete("mode");
  if (guard !== undefined) (hasClientKey ? added : attributes).delete("column");
  if (key !== undefined && hasClientKey !== (key === "caller")) attributes.delete("column");
  // A response's TTL is the time for which the browser caches it.
  const browser = added.get("browser");
  if (browser !== undefined && attributes.has("ttl")) added.set("ttl", browser).delete("browser");
  if (added.has("ttl")) attributes.delete("browser");
  for (const [name, value] of added) attributes.set(name, value);
}
