import { findName, isPlural, nameWords } from "../../text/names.ts";
import { dataNamed, mentionedData } from "./find-data.ts";
import type { Surroundings } from "./reading.ts";
import type { Span, ParseState } from "./parse-state.ts";
import { stemFor, type Token } from "./tokenize.ts";
import { isAccess, verbOf } from "./verb-table.ts";
import {
  CACHING,
  CONDITIONS,
  CONTAINERS,
  LOGIC,
  NEGATING,
  STORAGE_TECHNIQUES,
  TECHNIQUES,
} from "./word-lists.ts";

/** Words and marks that can introduce a second action in a statement. */
const BEFORE_SECOND_VERB = "and then & , ; or → -> ( to";
const DATA_OPERATIONS = new Set(["read", "write", "delete", "send", "deliver", "ack"]);

/**
 * Turns the leftover words that could change the verdict into ambiguities. All other leftover words are ignored.
 * @param verb the operation, or `call` or `reply` for a label without one
 */
export function findAmbiguities(
  statement: ParseState,
  verb: string,
  data: string,
  around: Surroundings,
): void {
  const tables =
    isAccess(verb) && data !== ""
      ? mentionedData(statement, around).filter(({ name }) => name !== data)
      : [];
  const isSecondTable = (at: number): boolean =>
    tables.some(({ start }) => start === at && statement.tokens[at]?.depth === 0);
  // Catch a delete that names a column. In "remove the holder from seats", only the column is
  // cleared, and the row is not deleted.
  const isDeletedColumn = (at: number): boolean =>
    verb === "delete" &&
    at === statement.headAt + 1 &&
    findName(dataNamed(around, data)?.columns ?? [], statement.tokens[at]?.text ?? "") !==
      undefined;
  for (const at of statement.openIn()) {
    if (!statement.isOpen(at)) continue;
    const matters =
      verb === "reply"
        ? isAboutCaching(statement, at)
        : couldMatter(statement, at, verb, around) || isSecondTable(at) || isDeletedColumn(at);
    if (matters) statement.markAmbiguous("words", openRunAround(statement, at));
  }
}

function couldMatter(
  statement: ParseState,
  at: number,
  verb: string,
  { kind: arrow }: Surroundings,
): boolean {
  const { kind, stem, text, depth } = statement.tokens[at] as Token;
  // In "publish to the retry topic", the word only names the queue.
  if (arrow === "queue" && kind === "word" && statement.is(at - 1, "to into")) return false;
  // A duration matters, except in "the last 5 minutes", where it only selects data.
  if (kind === "duration") return !statement.is(at - 1, "last past");
  if (TECHNIQUES.has(stem) || CONDITIONS.has(stem)) return true;
  // A queue's setting, such as `DelaySeconds=60` or `enable.auto.commit=true`.
  if ((arrow === "queue" || arrow === "delivery") && text === "=" && depth === 0) return true;
  if (arrow === "delivery")
    return statement.is(at, "ack acknowledge commit once each all partition");
  // The label of a call to a server is its name, so "not" and "after" are part of that name.
  if (["server", "client", "self"].includes(arrow) && !isAccess(verb))
    return isAboutCaching(statement, at);
  if (NEGATING.has(stem) || LOGIC.has(stem)) return true;
  if (verb === "call") return false;
  if (arrow === "queue" && statement.is(at, "key")) return true;
  if (STORAGE_TECHNIQUES.has(stem) || statement.is(at, "where")) return true;
  if (isAccess(verb) && isParameter(statement, at)) return true;
  if (kind === "operator") return isAccess(verb) && depth === 0;
  if (kind !== "word") return false;
  return (
    (verb === "write" && mayBeStatus(statement, at)) ||
    isSecondVerb(statement, at, verb) ||
    (isAccess(verb) && isJoinedToData(statement, at))
  );
}

/** Whether a token starts a value of the request, such as `:userId`. The statement would run without it. */
function isParameter({ tokens, text }: ParseState, at: number): boolean {
  const start = tokens[at]?.start ?? 0;
  return /^ :\p{L}/u.test(text.slice(start - 1, start + 2));
}

/**
 * Whether a word is joined to the step's data by "and" or a comma, as in "write orders and payments"
 * or "read seats and reserve one". It may then be a second table or action.
 */
function isJoinedToData(statement: ParseState, at: number): boolean {
  const isListed =
    statement.is(at - 1, ",") &&
    at === statement.headAt + 3 &&
    isPlural(statement.tokens[at]?.text ?? "");
  const follows =
    (isListed || statement.is(at - 1, "and &")) &&
    (!statement.isOpen(at - 2) || statement.is(at - 2, "("));
  return follows && !CONTAINERS.has(statement.stemAt(at));
}

/**
 * Whether a word may be the row's new status, as in "mark it as sent", "update the order to
 * FAILED" or "insert order (NEW)".
 */
function mayBeStatus(statement: ParseState, at: number): boolean {
  const { kind, text, stem } = statement.tokens[at] as Token;
  if (kind !== "word" || CONTAINERS.has(stem) || statement.clauseAround(at).end !== at + 1)
    return false;
  const isMarked = statement.is(statement.headAt, "mark") && statement.tokens[at]?.depth === 0;
  const isCapitals = /^[\p{Lu}_]{4,}$/u.test(text);
  const isAlone = statement.is(at - 1, "(") || at === statement.headAt + 2;
  return (
    isMarked ||
    (isCapitals && (isAlone || statement.is(at - 1, "to as → ->"))) ||
    (isAlone && /.{3}ed$/.test(text))
  );
}

/**
 * Whether a word is the verb of a different operation. It counts only after a conjunction or a
 * separator, directly after the first verb, or inside a name such as `getAndDelete`.
 */
function isSecondVerb(statement: ParseState, at: number, verb: string): boolean {
  const { text, followsArticle } = statement.tokens[at] as Token;
  const isOther = (word: string): boolean => {
    const means = verbOf({ text: word })?.means ?? "";
    return means !== verb && DATA_OPERATIONS.has(means) && !CONTAINERS.has(stemFor(word));
  };
  const words = nameWords(text);
  if (words.includes("and")) return words.some(isOther);
  const followsVerb = isAccess(verb) && at === statement.headAt + 1;
  return (
    !followsArticle && isOther(text) && (statement.is(at - 1, BEFORE_SECOND_VERB) || followsVerb)
  );
}

/** Whether a word is about caching, and its clause also has a duration or a word such as "forever" or "browser". */
function isAboutCaching(statement: ParseState, at: number): boolean {
  if (!CACHING.has(statement.stemAt(at))) return false;
  const isTime = ({ kind, stem }: Token): boolean =>
    kind === "duration" ||
    (["forever", "browser", "control"].includes(stem) && stem !== statement.stemAt(at));
  return statement
    .openIn(statement.clauseAround(at))
    .some((it) => isTime(statement.tokens[it] as Token));
}

/** Returns the run of unparsed tokens around a token, limited to its clause. */
function openRunAround(statement: ParseState, at: number): Span {
  const clause = statement.clauseAround(at);
  let [start, end] = [at, at + 1];
  while (start > clause.start && statement.isOpen(start - 1)) start -= 1;
  while (end < clause.end && statement.isOpen(end)) end += 1;
  return { start, end };
}
