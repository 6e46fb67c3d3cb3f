import type { Statement } from "../../model/statement.ts";
import { isPlural } from "../../text/names.ts";
import { checksAtEnd } from "../checks/parse-check.ts";
import { isRedisCommand, parseRedis } from "../redis/parse-redis.ts";
import { BLOCK_COMMENT, QUOTED_TEXT, withoutBlockComments } from "../sql/comments.ts";
import { maxSqlLength, parseSql, startsLikeSql } from "../sql/parse-sql.ts";
import { phraseAt } from "./match-phrase.ts";
import { tokenize } from "./tokenize.ts";
import { verbOf } from "./verb-table.ts";
import { CONDITIONS, FUNCTION_WORDS } from "./word-lists.ts";

/* Finds the SQL statements and Redis commands in a label, which may also have phrases and plain words. */

export interface Code {
  readonly statement: Statement;
  /** Where it starts in the label. */
  readonly start: number;
  readonly length: number;
}

/** Matches a word, with the comments or the `n =` of a result before it. */
const WORD = new RegExp(
  String.raw`(?:(?:${BLOCK_COMMENT} ?)+|\b\w+ = (?=[A-Z]{3}))?\b([A-Za-z][\w.]*)`,
  "g",
);
const JOINT_AT_END = /(?:^|[;+,&] ?|\b(?:and|then) )$/i;
/** Matches a statement that follows another without a joint, as it does after a line break. */
const NEXT_SQL =
  /^(?:SELECT|INSERT|UPDATE|DELETE|BEGIN|COMMIT|ROLLBACK|APPLY|LOCK TABLES?|SET (?:TRANSACTION|LOCAL))\b/;
const NEXT_REDIS = /^(?:(?:EXEC|DISCARD|MULTI)\b|([A-Z.]+) \S*[:{<$])/;
/** Matches quotes and comments, in which code cannot end. */
const ENCLOSED = new RegExp(`${QUOTED_TEXT}|${BLOCK_COMMENT}`, "gu");
/** Ends code for certain: a semicolon, a comment, or attributes in brackets. */
const CERTAIN_END =
  / ?(?:;|--|(?<= )(?:\/\/|#)(?: |$)|#(?:AND|OR|FOR)\b|\[ *\w+ *=|(?<= )\[ *\])|$/;
/** May end code: punctuation, or the start of any word. */
const POSSIBLE_END = /,|\.$| (?=\S)/g;
/** Maximum number of places in a label to try as the start of code, since each try reads the whole rest. */
const MAX_STARTS = 16;
/** Maximum number of places to try as the end of one statement. */
const MAX_ENDS = 12;
const MAX_PHRASE_CHARACTERS = 80;
/** Matches the start of a further step after `+`, or of a remark in parentheses or after a dash. */
const ASIDE =
  /^(?:\+ (?!interval )\p{L}|\(\p{L}[^()]*\)(?:$|,)|[→—–]|-+> |for each |per |on (?:error|fail))/u;
/** The words that go on with the code, although they could start a remark. */
const SQL_KEYWORD = /^(?:and|or|where|set|from|values|in|not|is|as|on|by) /;
const REDIS_VALUE = /^(?:(?:new|all|up|on)(?: |$)|(?:from|to|by|at) [{<$:"'])/;
/** The options of Redis that are also phrases. */
const REDIS_OPTION = /^ (?:nx|ex|px|noack|limit)\b/i;

/** @param label a label that `tidyText` has cleaned */
export function findCode(label: string): Code[] {
  const pieces: Code[] = [];
  let [end, tries] = [0, 0];
  for (const { 0: head, 1: word = "", index: start } of label.matchAll(WORD)) {
    if (start < end) continue;
    const followsCode = end > 0 && start === end + 1 && startsNextCode(label.slice(start));
    if (!followsCode && !JOINT_AT_END.test(label.slice(Math.max(0, start - 6), start))) continue;
    const skipped = head.length - word.length;
    const text = label.slice(start + skipped);
    if (!startsLikeSql(text) && !isRedisCommand(word)) continue;
    if (++tries > MAX_STARTS) break;
    const found = codeAtStart(text, word);
    if (found === undefined) continue;
    pieces.push({ statement: found.statement, start, length: skipped + found.length });
    end = start + skipped + found.length;
  }
  return pieces;
}

/** SQL is the longest text that parses. A Redis command takes any word as an argument, so it is the shortest. */
function codeAtStart(text: string, word: string): Omit<Code, "start"> | undefined {
  const outline = outlineOf(text);
  const whole = text.slice(0, CERTAIN_END.exec(outline)?.index);
  const ends = [...outline.slice(0, whole.length).matchAll(POSSIBLE_END)].map(({ index }) => index);
  ends.push(whole.length);
  const sql = startsLikeSql(text) ? sqlAtStart(whole, ends) : undefined;
  if (sql !== undefined || !isRedisCommand(word)) return sql;
  const length =
    ends.find((end) => mayEndAt(whole, end, REDIS_VALUE) && !REDIS_OPTION.test(text.slice(end))) ??
    0;
  const statement = parseRedis(withoutBlockComments(text.slice(0, length)));
  return statement && isMeantForRedis(statement, word) ? { statement, length } : undefined;
}

function sqlAtStart(text: string, ends: readonly number[]): Omit<Code, "start"> | undefined {
  const maxLength = maxSqlLength(text);
  const lengths = ends
    .toReversed()
    .values()
    .filter((end) => end <= maxLength && mayEndAt(text, end, SQL_KEYWORD));
  for (const length of lengths.take(MAX_ENDS)) {
    const code = text.slice(0, length);
    const statement = parseSql(code);
    if (statement && !takesWords(code, text.slice(length))) return { statement, length };
  }
  return undefined;
}

/** Whether code may end at an offset: at punctuation, or at a space before kata's own words. */
function mayEndAt(text: string, end: number, ownKeywords: RegExp): boolean {
  return text[end] !== " " || startsOwnWords(text.slice(end + 1), ownKeywords);
}

/** Blanks out what is inside quotes, comments and brackets, and keeps every offset. */
export function outlineOf(text: string): string {
  let depth = 0;
  return text
    .replace(ENCLOSED, (quoted) => "_".repeat(quoted.length))
    .replace(/[(){}]|[^(){}]+/g, (piece) => {
      if (piece === ")" || piece === "}") depth = Math.max(0, depth - 1);
      const isInside = depth > 0;
      if (piece === "(" || piece === "{") depth += 1;
      return isInside ? "_".repeat(piece.length) : piece;
    });
}

/** Whether a text starts with a phrase, a further statement or a remark. Code that goes on, such as `AND x`, does not. */
function startsOwnWords(text: string, ownKeywords: RegExp): boolean {
  if (ASIDE.test(text) || startsNextCode(text) || checksAtEnd(` ${text}`)[0]?.start === 0)
    return true;
  const [first, second, third] = tokenize(text.slice(0, MAX_PHRASE_CHARACTERS));
  if (first?.kind !== "word" || /^\S*[^\w\s,]/.test(text)) return false;
  if (["and", "then"].includes(first.stem) && verbOf(second) !== undefined)
    return third?.kind !== "operator";
  const isGrammar = FUNCTION_WORDS.has(first.stem) || CONDITIONS.has(first.stem);
  return (isGrammar && /^\p{Ll}/u.test(text) && !ownKeywords.test(text)) || startsPhrase(text);
}

function startsNextCode(text: string): boolean {
  const [command, name] = NEXT_REDIS.exec(text) ?? [];
  return NEXT_SQL.test(text) || (name === undefined ? command !== undefined : isRedisCommand(name));
}

/**
 * Whether SQL would take one of kata's own words for an alias, a summand or a column at the end of the code:
 * `FROM links daily`, `SET n = 1 + outbox`, `WHERE id = ? and stop if no row changed`.
 */
function takesWords(code: string, rest: string): boolean {
  const [, before = "", word = ""] = /(\S? ?\+ |[ ,])(\p{L}+)$/u.exec(code) ?? [];
  if (before.endsWith("+ ")) return word === "outbox" || (/^['?]/.test(before) && isPlural(word));
  const isCheck = word === "stop" || checksAtEnd(` and ${word}${rest}`)[0]?.start === 0;
  return isCheck || (word !== "" && startsPhrase(word + rest));
}

function startsPhrase(text: string): boolean {
  const tokens = tokenize(text.slice(0, MAX_PHRASE_CHARACTERS));
  return ["write", "read", "deliver"].some((verb) => phraseAt(tokens, 0, verb) !== undefined);
}

/** Some commands are English too. "Get links" and "set status held" count as commands only with a key or an option. */
function isMeantForRedis(statement: Statement, word: string): boolean {
  if (statement.kind !== "access") return word !== "discard";
  const { key, command, furtherKeys } = statement;
  const isKey = /[:{<$]/.test(key?.text ?? "") && !/^\/|:\/\/|:$/.test(key?.text ?? "");
  if (isKey || (command?.options.length ?? 0) > 0) return true;
  if (!/^\p{L}/u.test(key?.text ?? "")) return false;
  const isEnglish = verbOf({ text: word })?.form === "plain" || word !== word.toUpperCase();
  return !isEnglish && furtherKeys === undefined && word !== "MSET";
}
