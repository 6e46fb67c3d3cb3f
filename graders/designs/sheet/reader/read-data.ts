import { DATA_NAME } from "../../text/data-name.ts";
import { findName } from "../../text/names.ts";
import { WRITE_VERBS } from "../phrases/phrase-table.ts";
import { phraseAt } from "./match-phrase.ts";
import type { ReadVerb } from "./read-verb.ts";
import type { KnownData, Surroundings } from "./reading.ts";
import type { Span, Statement } from "./statement.ts";
import { stemFor } from "./tokenize.ts";
import { CONTAINERS, FUNCTION_WORDS, MEMORY, NEGATING, QUALIFIERS } from "./word-lists.ts";

/** A name of data in a statement. */
export interface NamedData extends Span {
  readonly name: string;
}

const MAX_NAME_WORDS = 3;
const NAME = new RegExp(`^${DATA_NAME}`, "u");
/** The prepositions before the data that an operation is about. */
const TARGET_AFTER: Readonly<Record<string, readonly string[]>> = {
  read: ["from", "in"],
  write: ["to", "into", "in"],
  delete: ["from", "in"],
};

/**
 * The data at a fixed place: after kata's own verb, in SQL, or in a Redis key. Only there is an unknown name new data.
 * @param hasBrackets whether attributes in brackets follow, which mark `update rides` as kata's notation
 */
export function readPlacedData(
  statement: Statement,
  verb: ReadVerb,
  around: Surroundings,
  hasBrackets: boolean,
): string | undefined {
  const found =
    inKey(statement, verb) ??
    inSql(statement, verb) ??
    afterVerb(statement, verb, around, hasBrackets) ??
    inIncrement(statement, around);
  if (found === undefined) return undefined;
  statement.read(found.start, found.end);
  const isExact = verb.word?.verb.form === "own" && found.start === verb.word.at + 1;
  const keepsSpelling = isExact && statement.tokens[found.start]?.followsArticle === false;
  return keepsSpelling && statement.tokens[found.start]?.kind !== "key"
    ? found.name
    : (knownAs(around, found.name) ?? found.name);
}

/** The known data that the open words are about. Undefined if they leave more than one reading. */
export function readKnownData(
  statement: Statement,
  operation: string,
  around: Surroundings,
): string | undefined {
  const named = mentionedData(statement, around).filter((it) =>
    endsNounPhrase(statement, it, around),
  );
  const targets = named.filter((it) =>
    TARGET_AFTER[operation]?.includes(prepositionOf(statement, it)),
  );
  const outside = named.filter(({ start }) => statement.tokens[start]?.depth === 0);
  const [found] = [...targets, ...outside, ...named];
  if (found === undefined) return onlyDataOfTarget(statement, around);
  // In "add the tweet to the feeds", the tweet is a value. Any other table stays open, and is asked about.
  const clause = statement.clauseAround(found.start);
  for (const other of mentionedData(statement, around)) {
    const isValue = other.start >= clause.start && other.end <= found.start;
    const isJoined = statement
      .openIn({ start: other.end, end: found.start })
      .some((at) => ["and", "&"].includes(statement.stemAt(at)));
    if (isValue && !isJoined) statement.ignore(other.start, other.end);
  }
  statement.read(found.start, found.end);
  if (TARGET_AFTER[operation]?.includes(statement.stemAt(found.start - 1)))
    statement.read(found.start - 1);
  return found.name;
}

/** The known data among the open words, except where a name only says whose data is meant. */
export function mentionedData(statement: Statement, around: Surroundings): NamedData[] {
  const mentions: NamedData[] = [];
  for (const start of statement.openIn()) {
    const found =
      start >= (mentions.at(-1)?.end ?? 0) ? knownNameAt(statement, start, around) : undefined;
    if (found === undefined) continue;
    const isOwner =
      /'s$/.test(statement.textOf(found)) || QUALIFIERS.has(prepositionOf(statement, found));
    const next = statement.tokens[found.end];
    const isColumn = next?.stem === "id" || (next?.kind === "operator" && !/[+-]=/.test(next.text));
    if (!isOwner && !isColumn) mentions.push(found);
  }
  return mentions;
}

export function dataNamed({ data }: Surroundings, name: string): KnownData | undefined {
  const known = findName(
    data.map((it) => it.name),
    name,
  );
  return data.find((it) => it.name === known);
}

function knownAs(around: Surroundings, name: string): string | undefined {
  return dataNamed(around, name)?.name;
}

function knownNameAt(
  statement: Statement,
  start: number,
  around: Surroundings,
): NamedData | undefined {
  for (let end = Math.min(start + MAX_NAME_WORDS, statement.tokens.length); end > start; end -= 1) {
    const words = statement.tokens.slice(start, end);
    if (!statement.isAllOpen({ start, end }) || words.some(({ kind }) => kind !== "word")) continue;
    // `rides.status` names a table's column, and `app.rides` a schema's table.
    const spellings =
      words.length > 1
        ? [words.map(({ text }) => text).join(" ")]
        : (words[0]?.text.split(".") ?? []);
    const name = spellings.map((it) => knownAs(around, it)).find(Boolean);
    if (name !== undefined) return { name, start, end };
  }
  return undefined;
}

/** The function word before a name and its adjectives: "for" in "for this active user". */
function prepositionOf(statement: Statement, { start }: Span): string {
  for (let at = start - 1; statement.isOpen(at) && statement.tokens[at]?.kind === "word"; at -= 1) {
    const stem = statement.stemAt(at);
    if (FUNCTION_WORDS.has(stem) && !["thi", "this", "that", "all", "new"].includes(stem))
      return stem;
  }
  return "";
}

/** In "order items", `orders` is not what is meant. In "order row" and "order status", it is. */
function endsNounPhrase(
  statement: Statement,
  { name, end }: NamedData,
  around: Surroundings,
): boolean {
  const next = statement.tokens[end];
  if (next?.kind !== "word" || !statement.isOpen(end) || next.followsArticle) return true;
  const isColumn = findName(dataNamed(around, name)?.columns ?? [], next.text) !== undefined;
  const isValue = next.text === next.text.toUpperCase() || next.stem === "exist";
  const isContainer = CONTAINERS.has(next.stem) && next.stem !== "item";
  return (
    isColumn ||
    isValue ||
    isContainer ||
    FUNCTION_WORDS.has(next.stem) ||
    /^stat(?:us|e)$/i.test(next.text)
  );
}

/** "Check the cache" has one reading if that cache holds one kind of data, and no word may name other data. */
function onlyDataOfTarget(statement: Statement, { data }: Surroundings): string | undefined {
  const [only, second] = data.filter(({ isInTarget }) => isInTarget);
  if (only === undefined || second !== undefined) return undefined;
  const namesNothing = statement.openIn().every((at) => {
    const { kind, stem = "", text = "", depth = 0 } = statement.tokens[at] ?? {};
    const isGeneral = CONTAINERS.has(stem) || FUNCTION_WORDS.has(stem) || MEMORY.has(stem);
    return (
      (kind !== "word" && kind !== "path") ||
      depth > 0 ||
      isGeneral ||
      findName(only.columns, text) !== undefined
    );
  });
  return namesNothing ? only.name : undefined;
}

/** `link:{key}` and `user:{id}:feed` name links and feeds. */
function inKey(statement: Statement, { word }: ReadVerb): NamedData | undefined {
  const isSkipped = (at: number): boolean => ["(", "key", ":"].includes(statement.stemAt(at));
  let start = (word?.at ?? -1) + 1;
  while (isSkipped(start)) start += 1;
  const token = statement.tokens[start];
  if (token?.kind !== "key") return undefined;
  const segments = token.text.split(/:+/);
  const isName = (segment: string): boolean =>
    /^\p{L}[\p{L}_-]*$/u.test(segment) &&
    !/(?:Id|_id)$/.test(segment) &&
    !CONTAINERS.has(stemFor(segment));
  const firstParameter = segments.findIndex((it, at) => at > 0 && !/^\p{L}[\p{L}_]*$/u.test(it));
  const afterParameter =
    firstParameter < 0 ? undefined : segments.slice(firstParameter).findLast(isName);
  return {
    name: afterParameter ?? segments.find(isName) ?? segments[0] ?? "",
    start,
    end: start + 1,
  };
}

/** The name after `INSERT INTO`, `DELETE FROM` or `SELECT … FROM`, or between `UPDATE` and `SET` or `WHERE`. */
function inSql(statement: Statement, { word }: ReadVerb): NamedData | undefined {
  if (word === undefined) return undefined;
  const [stem, next] = [statement.stemAt(word.at), word.at + 1];
  if (stem === "updat") {
    const name = nameAt(statement, next);
    return name &&
      ["set", "wher"].includes(statement.stemAt(name.end)) &&
      !/^stat(?:us|e)$/i.test(name.name)
      ? name
      : undefined;
  }
  const keyword =
    stem === "select"
      ? statement
          .openIn()
          .find((at) => statement.stemAt(at) === "from" && statement.tokens[at]?.depth === 0)
      : ["insert into", "upsert into", "delet from"].includes(`${stem} ${statement.stemAt(next)}`)
        ? next
        : undefined;
  const name = keyword === undefined ? undefined : nameAt(statement, keyword + 1);
  if (
    keyword === undefined ||
    name === undefined ||
    (CONTAINERS.has(stemFor(name.name)) && name.name.at(-1) !== "s")
  )
    return undefined;
  if (
    isFollowedByNoun(statement, name, "read") &&
    (statement.tokens[name.end]?.text.length ?? 0) > 2
  )
    return undefined;
  statement.ignore(next, keyword);
  return { ...name, start: keyword };
}

/** The name after `read`, `write`, `delete` or a Redis command. `update rides` counts only before a phrase or brackets. */
function afterVerb(
  statement: Statement,
  { word, operation = "" }: ReadVerb,
  around: Surroundings,
  hasBrackets: boolean,
): NamedData | undefined {
  const hasPreposition =
    word !== undefined && TARGET_AFTER[operation]?.includes(statement.stemAt(word.at + 1)) === true;
  const start = (word?.at ?? -1) + 1;
  const bare = nameAt(statement, start);
  const isBare = bare !== undefined && statement.tokens[bare.end] === undefined;
  const name = hasPreposition && !isBare ? nameAt(statement, start + 1) : bare;
  if (name === undefined) return undefined;
  const sign = statement.tokens[name.end];
  if (word === undefined) return isBare ? name : undefined;
  if (sign?.kind === "operator") return undefined;
  if (word.verb.form === "command") {
    // In `MGET latest prices`, the first word is no key.
    const isPlaced =
      knownAs(around, name.name) !== undefined ||
      mentionedData(statement, around).every(({ start: at }) => at !== name.end);
    return isPlaced ? name : undefined;
  }
  const isExact = name.start === start && statement.tokens[start]?.followsArticle === false;
  const isGeneral = CONTAINERS.has(stemFor(name.name)) || NEGATING.has(stemFor(name.name));
  if (!isExact && isGeneral && knownAs(around, name.name) === undefined) return undefined;
  const startsClause = phraseAt(statement.tokens, name.end, operation) !== undefined;
  if (
    !isBare &&
    !startsClause &&
    (phraseAt(statement.tokens, name.start, operation) || FUNCTION_WORDS.has(stemFor(name.name)))
  )
    return undefined;
  if (isFollowedByNoun(statement, name, operation)) return undefined;
  if (word.verb.form === "own") return { ...name, start };
  const hasPhrase = statement.tokens.some(
    (_, at) =>
      at >= name.end &&
      at <= name.end + 2 &&
      (["set", "wher"].includes(statement.stemAt(at)) ||
        phraseAt(statement.tokens, at, operation) !== undefined),
  );
  const isWriteVerb = WRITE_VERBS.has(statement.tokens[word.at]?.text.toLowerCase() ?? "");
  // "update balance" may name a column, but only a table takes an insert.
  const isTable =
    hasBrackets || (["insert", "upsert"].includes(statement.stemAt(word.at)) && !isGeneral);
  return isWriteVerb && isExact && (hasPhrase || (isTable && isBare)) ? name : undefined;
}

/** `stock -= 1` increments `stock`, if that is known data and not a column. */
function inIncrement(statement: Statement, around: Surroundings): NamedData | undefined {
  const name = knownAs(around, statement.tokens[0]?.text ?? "");
  if (name === undefined || !["+=", "-="].includes(statement.stemAt(1))) return undefined;
  statement.attributes.set("mode", "add");
  return { name, start: 0, end: 3 };
}

/** Whether more words of a name follow, or a preposition that may lead to the data itself. */
function isFollowedByNoun(statement: Statement, { end }: Span, operation: string): boolean {
  const next = statement.tokens[end];
  if (next?.kind !== "word" || !statement.isOpen(end) || phraseAt(statement.tokens, end, operation))
    return false;
  const leadsToData =
    TARGET_AFTER[operation]?.includes(next.stem) === true && statement.isOpen(end + 1);
  return leadsToData || (!FUNCTION_WORDS.has(next.stem) && !NEGATING.has(next.stem));
}

/** The word at a token, with any words that hyphens join to it. Of `app.snippets`, the table. */
function nameAt(statement: Statement, start: number): NamedData | undefined {
  const { tokens, text } = statement;
  const token = tokens[start];
  if (
    token === undefined ||
    token.kind === "mark" ||
    !statement.isOpen(start) ||
    token.text.endsWith("'s")
  )
    return undefined;
  const from = token.start + (token.kind === "word" ? token.text.lastIndexOf(".") + 1 : 0);
  const [name] = NAME.exec(text.slice(from)) ?? [];
  if (name === undefined || from + name.length < token.end) return undefined;
  const end = tokens.findLastIndex((it) => it.start < from + name.length) + 1;
  return { name, start, end };
}
