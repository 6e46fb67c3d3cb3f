import { nameWords } from "../../text/names.ts";
import { mentionedData } from "./find-data.ts";
import type { Surroundings } from "./reading.ts";
import type { Span, Statement } from "./statement.ts";
import { stemFor, type Token } from "./tokenize.ts";
import { isAccess, VERBS } from "./verb-table.ts";
import {
  CACHING,
  CONDITIONS,
  CONTAINERS,
  LOGIC,
  NEGATING,
  STORAGE_TECHNIQUES,
  TECHNIQUES,
} from "./word-lists.ts";

/** Words that put a further action after a statement. */
const BEFORE_SECOND_VERB = new Set(["and", "then", "&", ",", ";", "or", "→", "->", "(", "to"]);
const DATA_OPERATIONS = new Set(["read", "write", "delete", "send", "deliver", "ack"]);

/**
 * Turns the leftover words that could change the verdict into doubts. All other leftover words are ignored.
 * @param verb the operation, or `call` or `reply` for a label without one
 */
export function findDoubts(
  statement: Statement,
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
  for (const at of statement.openIn()) {
    if (!statement.isOpen(at)) continue;
    const matters =
      verb === "reply"
        ? isAboutCaching(statement, at)
        : couldMatter(statement, at, verb, around) || isSecondTable(at);
    if (matters) statement.doubt("words", openRunAround(statement, at));
  }
}

function couldMatter(
  statement: Statement,
  at: number,
  verb: string,
  { kind: arrow }: Surroundings,
): boolean {
  const { kind, stem, text, depth } = statement.tokens[at] as Token;
  // In "publish to the retry topic", the word only names the queue.
  if (arrow === "queue" && kind === "word" && ["to", "into"].includes(statement.stemAt(at - 1)))
    return false;
  // "the last 5 minutes" says which data is meant.
  if (kind === "duration") return !["last", "past"].includes(statement.stemAt(at - 1));
  if (TECHNIQUES.has(stem) || CONDITIONS.has(stem)) return true;
  // The label of a call to a server is its name, so "not" and "after" are part of that name.
  if (["server", "client", "delivery", "self"].includes(arrow) && !isAccess(verb))
    return (
      isAboutCaching(statement, at) || (arrow === "delivery" && ["ack", "commit"].includes(stem))
    );
  if (NEGATING.has(stem) || LOGIC.has(stem)) return true;
  if (verb === "call") return false;
  if (verb === "write" && mayBeStatus(statement, at)) return true;
  if (STORAGE_TECHNIQUES.has(stem) || stem === "wher") return true;
  if (kind === "operator") return isAccess(verb) && depth === 0 && text !== "=";
  return kind === "word" && isSecondVerb(statement, at, verb);
}

/** In "mark it as sent", "update the order to FAILED" and "insert order (NEW)", a word may be the row's new status. */
function mayBeStatus(statement: Statement, at: number): boolean {
  const { kind, text, stem } = statement.tokens[at] as Token;
  if (kind !== "word" || CONTAINERS.has(stem) || statement.clauseAround(at).end !== at + 1)
    return false;
  const before = statement.stemAt(at - 1);
  const isMarked =
    statement.tokens.some((it) => it.stem === "mark") && statement.tokens[at]?.depth === 0;
  return isMarked || (/^\p{Lu}{3,}$/u.test(text) && ["to", "as", "(", "→", "->"].includes(before));
}

/** A verb of another operation, where it can be one: after a joint, directly after the first verb, or inside `getAndDelete`. */
function isSecondVerb(statement: Statement, at: number, verb: string): boolean {
  const { text, stem, followsArticle } = statement.tokens[at] as Token;
  const isOther = (word: string): boolean => {
    const means = VERBS.get(word)?.means ?? "";
    return (
      means !== verb &&
      DATA_OPERATIONS.has(means) &&
      !CONTAINERS.has(word) &&
      (isAccess(verb) || !isAccess(means) || at > 0)
    );
  };
  const words = nameWords(text);
  if (words.includes("and")) return words.some((word) => isOther(stemFor(word)));
  const before = statement.stemAt(at - 1);
  const followsVerb = isAccess(verb) && VERBS.has(before) && !statement.isOpen(at - 1);
  return (
    !followsArticle &&
    isOther(stem) &&
    (BEFORE_SECOND_VERB.has(before) || followsVerb) &&
    !(stem === "queu" && verb === "send")
  );
}

/** Whether a word about caching has a time beside it, or names the browser. */
function isAboutCaching(statement: Statement, at: number): boolean {
  if (!CACHING.has(statement.stemAt(at))) return false;
  const isTime = ({ kind, stem }: Token): boolean =>
    kind === "duration" ||
    (["forever", "browser", "control"].includes(stem) && stem !== statement.stemAt(at));
  return statement
    .openIn(statement.clauseAround(at))
    .some((it) => isTime(statement.tokens[it] as Token));
}

/** The open tokens on both sides of a token, inside its clause. */
function openRunAround(statement: Statement, at: number): Span {
  const clause = statement.clauseAround(at);
  let [start, end] = [at, at + 1];
  while (start > clause.start && statement.isOpen(start - 1)) start -= 1;
  while (end < clause.end && statement.isOpen(end)) end += 1;
  return { start, end };
}
