import { DATA_NAME } from "../../text/data-name.ts";
import { WRITE_VERBS } from "../phrases/phrase-table.ts";
import { knownAs, mentionedData, type NamedData, TARGET_AFTER } from "./find-data.ts";
import { phraseAt } from "./match-phrase.ts";
import type { ReadVerb } from "./read-verb.ts";
import type { Surroundings } from "./reading.ts";
import type { Span, Statement } from "./statement.ts";
import { stemFor } from "./tokenize.ts";
import { CONTAINERS, FUNCTION_WORDS, NEGATING } from "./word-lists.ts";

const NAME = new RegExp(`^${DATA_NAME}`, "u");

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
