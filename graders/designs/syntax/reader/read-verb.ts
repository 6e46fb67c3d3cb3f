import { findName } from "../../text/names.ts";
import { wordsOf } from "../../text/words.ts";
import type { ArrowKind } from "./arrow.ts";
import { mentionedData } from "./find-data.ts";
import { isInPhrase, phraseAt } from "./match-phrase.ts";
import { opensConnection } from "./opens-connection.ts";
import { readSubscription } from "./read-subscription.ts";
import type { Surroundings } from "./reading.ts";
import type { ParseState } from "./parse-state.ts";
import { stemFor } from "./tokenize.ts";
import { isAccess, type Operation, type Verb, verbOf } from "./verb-table.ts";
import { ALSO_NOUNS, MEMORY, MESSAGES, TRANSACTION_WORDS } from "./word-lists.ts";

/** What a statement's verb means between the step's two boxes. */
export interface ReadVerb {
  /** Empty for a plain call. Undefined if the step needs an operation, and the words name none. */
  readonly operation: Operation | "begin" | "commit" | "" | undefined;
  /**
   * The verb that names the operation: its token index, and its entry in the verb table.
   * Absent if the operation follows from the two boxes alone.
   */
  readonly word?: { readonly at: number; readonly verb: Verb };
  /** The name of the work for a `work` step, or of the provider for a `call`. */
  readonly name?: string;
}

type Word = NonNullable<ReadVerb["word"]>;

/** The operation that a verb means when the step goes to a queue. For example, "write" means `send`. */
const AT_QUEUE: Partial<Record<Verb["means"], Operation>> = {
  write: "send",
  push: "send",
  call: "send",
  read: "deliver",
  delete: "ack",
  commit: "ack",
};
/** Verbs that are ambiguous at a queue: they may be about its offsets or settings, not a message. */
const UNCLEAR_AT_QUEUE = new Set(["check", "update", "mark", "create", "set", "list"].map(stemFor));
const PREPOSITIONS = new Set(["in", "into", "to", "from", "of", "on", "for", "with", "by"]);
const CHANGE_STREAM = /\bchange[ -](?:data[ -]capture|streams?)\b/i;
/** For each kind of arrow, the verb that only restates the arrow and so names no operation. */
const PLAIN_VERBS: Partial<Record<ArrowKind, Verb["means"]>> = {
  server: "call",
  delivery: "deliver",
  client: "reply",
};
const PLAIN: ReadVerb = { operation: "" };
const UNKNOWN: ReadVerb = { operation: undefined };

/** Finds the statement's operation, and marks the words that name it as read. */
export function readVerb(statement: ParseState, around: Surroundings): ReadVerb {
  const found = operationOf(statement, around, firstVerb(statement, around));
  if (found.word !== undefined) statement.read(found.word.at);
  return found;
}

function operationOf(
  statement: ParseState,
  around: Surroundings,
  word: Word | undefined,
): ReadVerb {
  const { kind, operations } = around;
  const means = word?.verb.means;
  const isFirst = word !== undefined && word.at === statement.openIn()[0];
  const isOwn = isFirst && word.verb.form === "own" && operations.some((it) => it === means);
  if (isOwn && means === "work") return workIn(statement, around, word) ?? withoutVerb(around);
  if (isOwn && means === "call") return callOfProvider(statement, around, word);
  if (isOwn && means !== "hold") return { operation: word.verb.means as Operation, word };
  if (operations.includes("hold") && opensConnection(statement, around))
    return { operation: "hold" };
  if (isFirst && means === PLAIN_VERBS[kind] && (kind !== "server" || word.verb.form === "own"))
    return { ...PLAIN, word };
  if (around.isDotted) return withoutVerb(around);
  if (readSubscription(statement, around)) return { operation: "deliver" };
  if (kind === "provider") return callOfProvider(statement, around, undefined);
  if (kind === "store") return atStore(statement, around, word);
  if (kind === "queue") return atQueue(statement, word);
  if (kind === "stream") return fromStore(statement, around, word);
  if (kind === "self") return insideServer(statement, around, word);
  return PLAIN;
}

function withoutVerb({ kind, operations }: Surroundings): ReadVerb {
  const takesAnyLabel = ["server", "client", "delivery"].includes(kind) || operations.length === 0;
  return takesAnyLabel ? PLAIN : UNKNOWN;
}

/** Finds the first verb outside of parentheses and phrases. A word after an article or a preposition counts as a noun. */
function firstVerb(statement: ParseState, { data, operations }: Surroundings): Word | undefined {
  const { tokens } = statement;
  const names = data.map(({ name }) => name);
  const open = statement.openIn();
  let phraseEnd = 0;
  for (const at of open) {
    for (const operation of [...operations, "call"]) {
      const end = phraseAt(tokens, at, operation)?.end ?? 0;
      if (end > at + 1) phraseEnd = Math.max(phraseEnd, end);
    }
    const [token, verb] = [tokens[at], verbOf(tokens[at])];
    if (token === undefined || verb === undefined || token.depth > 0 || at < phraseEnd) continue;
    const startsClause =
      at === open[0] ||
      statement.clauseAround(at).start === at ||
      isCompound(statement, at - 1) ||
      statement.is(at - 1, "bulk batch");
    const isNoun =
      token.followsArticle ||
      PREPOSITIONS.has(statement.stemAt(at - 1)) ||
      (ALSO_NOUNS.has(token.stem) && !startsClause);
    const isTable =
      findName(names, token.text) !== undefined && (at !== open[0] || isPluralNoun(statement, at));
    if (!isNoun && !isTable && !isCompound(statement, at) && tokens[at + 1]?.kind !== "operator")
      return { at, verb };
  }
  return undefined;
}

/** Whether a token starts a compound such as "cache lookup", whose second word is the operation. */
function isCompound(statement: ParseState, at: number): boolean {
  const after = statement.tokens[at + 2];
  const hasObject = after?.kind === "word" && !PREPOSITIONS.has(after.stem);
  const isAction = ["lookup", "check", "read", "write", "update", "get", "set", "delete"].includes(
    statement.tokens[at + 1]?.text.toLowerCase() ?? "",
  );
  return (
    statement.is(at, "cache") &&
    (statement.is(at + 1, "bust invalidate") || (isAction && !hasObject))
  );
}

/** Whether a first word such as "posts" names data: it is a plural, and no name follows. */
function isPluralNoun({ tokens }: ParseState, at: number): boolean {
  const next = tokens[at + 1];
  const hasObject = next?.kind === "word" && !PREPOSITIONS.has(next.stem);
  return tokens[at]?.text.endsWith("s") === true && !hasObject;
}

function atStore(statement: ParseState, around: Surroundings, word: Word | undefined): ReadVerb {
  const { operations } = around;
  if (word === undefined) {
    const adds = statement.tokens.some(({ text }) => text === "+=" || text === "-=");
    return adds ? { operation: "write" } : UNKNOWN;
  }
  const { means } = word.verb;
  const stem = statement.stemAt(word.at);
  if (means === "begin" || means === "commit") {
    const isAlone = statement.tokens.every(
      (it, at) => at === word.at || it.kind === "mark" || TRANSACTION_WORDS.has(it.stem),
    );
    return isAlone ? { operation: means, word } : UNKNOWN;
  }
  // "Load the links into the cache" has a read verb but writes, so leave its operation unknown.
  const movesData = means === "read" && statement.tokens.some((_, at) => statement.is(at, "into"));
  if (movesData || followsOtherAction(statement, word, around)) return UNKNOWN;
  if (stem === "push") return { operation: "write", word };
  // At a cache, only "publish", "emit" and `XADD` clearly mean pub/sub. "Queue" or "dispatch" may be a write to a list.
  if (means === "send" && !["publish", "emit", "xadd"].includes(stem)) return UNKNOWN;
  const operation = operations.find((it) => it === means);
  return operation === undefined ? UNKNOWN : { operation, word };
}

/**
 * Whether data is named before the recognized verb, which suggests an earlier action with an
 * unknown verb: "free the seats, update the cache".
 */
function followsOtherAction(statement: ParseState, word: Word, around: Surroundings): boolean {
  const [first = 0] = statement.openIn();
  const isEachClause = (start: number): boolean =>
    ["for", "per"].includes(statement.stemAt(statement.clauseAround(start).start));
  return mentionedData(statement, around).some(
    ({ start }) =>
      start > first &&
      start < word.at &&
      !isEachClause(start) &&
      !isInPhrase(statement.tokens, start, "write"),
  );
}

function atQueue(statement: ParseState, word: Word | undefined): ReadVerb {
  if (word === undefined) return isEventName(statement) ? { operation: "send" } : UNKNOWN;
  const { means } = word.verb;
  if (UNCLEAR_AT_QUEUE.has(statement.stemAt(word.at))) return UNKNOWN;
  const operation =
    AT_QUEUE[means] ?? (["send", "deliver", "ack", "relay"] as const).find((it) => it === means);
  return operation === undefined ? UNKNOWN : { operation, word };
}

/**
 * Finds the operation of a step that leaves a store. A step from a store to a queue is always a
 * `relay`, even without that verb, because a store can send only its own changes.
 */
function fromStore(statement: ParseState, around: Surroundings, word: Word | undefined): ReadVerb {
  const [operation] = around.operations;
  if (word?.verb.means === operation && word !== undefined) return { operation, word };
  const isRelay =
    operation === "relay" &&
    (["queue", "bus"].includes(around.targetKind) || CHANGE_STREAM.test(statement.text));
  return isRelay ? { operation } : UNKNOWN;
}

/**
 * Finds the operation of a step from a server to itself. A verb counts as a read or a write only with a word
 * such as "memory", or if it states a mode. "Create the order" may merely build a value.
 */
function insideServer(
  statement: ParseState,
  around: Surroundings,
  word: Word | undefined,
): ReadVerb {
  const work = around.operations.includes("work")
    ? workIn(statement, around, undefined)
    : undefined;
  if (work !== undefined || around.operations.length === 0) return work ?? PLAIN;
  const stems = statement.tokens.map(({ stem }) => stem);
  const names = around.data.map(({ name }) => name);
  const namesMemory = stems.some((stem) => MEMORY.has(stem));
  const namesCache = stems.includes(stemFor("cache"));
  const operation = around.operations.find((it) => it === word?.verb.means && isAccess(it));
  if (operation === undefined || word === undefined)
    return namesMemory || namesCache ? UNKNOWN : PLAIN;
  if (namesMemory || word.verb.attributes["mode"] !== undefined) return { operation, word };
  const namesData = statement.tokens.some(({ text }) => findName(names, text) !== undefined);
  return namesData || namesCache ? UNKNOWN : PLAIN;
}

/** Recognizes heavy work by its name, after `work` or as the first word: "resize the photo". */
function workIn(
  statement: ParseState,
  { work }: Surroundings,
  word: Word | undefined,
): ReadVerb | undefined {
  const at = word === undefined ? (statement.openIn()[0] ?? 0) : word.at + 1;
  const token = statement.tokens[at];
  const name = findName(work, token?.text ?? "") ?? work.find((it) => stemFor(it) === token?.stem);
  if (name === undefined) return undefined;
  statement.read(at);
  return { operation: "work", name, ...(word && { word }) };
}

/** Finds a call's provider from the label's first word, or else from the target box's name. */
function callOfProvider(
  statement: ParseState,
  around: Surroundings,
  word: Word | undefined,
): ReadVerb {
  const { providers, targetProvider } = around;
  const at = word === undefined ? (statement.openIn()[0] ?? 0) : word.at + 1;
  const names = word === undefined ? providers : [...providers, "provider", "other"];
  const named = findName(names, statement.tokens[at]?.text ?? "");
  if (named !== undefined) statement.read(at);
  const hasDefault =
    providers.length < 2 || (providers.includes("provider") && statement.tokens.length === 1);
  const isDefault =
    word !== undefined &&
    (hasDefault ||
      (providers.includes("provider") && phraseAt(statement.tokens, at, "call") !== undefined));
  const name = named ?? (isDefault ? "" : targetProvider);
  return name === undefined ? UNKNOWN : { operation: "call", name, ...(word && { word }) };
}

/**
 * Whether the label is only an event's name, such as `OrderPlaced` or "order.placed event".
 * In a step to a queue, that can only be a `send`.
 */
function isEventName({ tokens }: ParseState): boolean {
  const words = tokens.filter(
    ({ depth, kind, stem }) => depth === 0 && kind === "word" && !MESSAGES.has(stem),
  );
  const parts = words.flatMap(({ text }) => wordsOf(text));
  return words.length === 1 && parts.length > 1 && parts.at(-1)?.endsWith("ed") === true;
}
