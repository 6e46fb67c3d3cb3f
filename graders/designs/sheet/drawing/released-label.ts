import type { Assignment } from "../../task/assignment.ts";
import type { EditionRange } from "../../task/editions/edition.ts";
import { isInForce } from "../../task/editions/editions.ts";
import { DATA_NAME } from "../../text/data-name.ts";
import { memoized } from "../../text/memoized.ts";
import { PHRASES, SLOT, WRITE_STEP, WRITE_VERBS } from "../phrases/phrase-table.ts";
import { needsOperation } from "../reader/arrow.ts";
import { inExactForm, splitAtBrackets } from "../reader/brackets.ts";
import { readLabel } from "../reader/read-label.ts";
import type { Surroundings } from "../reader/reading.ts";
import type { Call } from "./call.ts";
import { messageOf } from "./read-labels.ts";
import { type ParsedMessage, printMessage } from "./step-label.ts";

/* Tells which part of a label kata 0.7.0 read, because a worksheet that passed then must still pass. It is frozen. */

/** The editions that 0.7.0 had. In them, the words that it dropped cannot lower a grade. */
export const KEEPS_RELEASED_GRADES: EditionRange = { lastEdition: 4 };
/** Before this, phrases counted only on an arrow that needs an operation. */
const PHRASES_ON_ANY_ARROW: EditionRange = { sinceEdition: 4 };

const LATER_ATTRIBUTES = ["onConflict", "after", "except"];
const SLOTS: Readonly<Record<string, string>> = {
  column: String.raw`(?:\w+\.)?\w+`,
  duration: String.raw`[\d.]+ ?[a-zµ]+(?:\d[\d.]* ?[a-zµ]+)*`,
  number: String.raw`\d+`,
  percent: String.raw`[\d.]+%`,
};
const WITH_DATA = ["read", "write", "delete", "work", ...WRITE_VERBS.keys()].join("|");
const OPERATION = `(?:${WITH_DATA}) ${DATA_NAME}|call(?: ${DATA_NAME}){0,4}|send|deliver|ack|relay|hold|push`;
const PHRASE = PHRASES.filter(({ pairs }) => !LATER_ATTRIBUTES.includes(pairs[0]?.[0] ?? ""))
  .map(({ text }) =>
    text
      .replace(/^and /, "")
      .replace(/\b(?:an?|the|of) /g, "(?:$&)?")
      .replace(SLOT, (_, slot: string) => SLOTS[slot] ?? ""),
  )
  .join("|");
const PHRASED_PART = new RegExp(`^(?: (?:${OPERATION}))?(?:,? (?:and )?(?:${PHRASE}))+$`, "iu");
const BARE_PART = new RegExp(`^(?:${OPERATION}|${DATA_NAME}|)$`, "iu");
/** A condition that the row is still unclaimed. 0.7.0 read its column, and dropped its value. */
const STILL_FREE =
  /\b(?:only (?:if|when|where)|where) (?:the |its )?([\w.]*(?:status|state))(?: is | ?==? ?)(?:still )?['"’]?(?:free|available|open|pending|idle|unassigned)\b['"’]?/gi;
const PUBLISH = /^(?:publish|enqueue|produce|emit)(?: [\w.-]+)?(?= *(?:$|\[))/i;
const CDC =
  /^(?:relay )?(?:via )?(?:\(?(?:cdc|change data capture|change stream|debezium)\)? ?)+(?:stream|events?)?(?= *(?:$|\[))/i;
/** A `+` after brackets that starts another part. Any other text there is the comment. */
const GOES_ON =
  /^\+ *(?:(?:read|write|delete|work) |(?:(?:update|insert|upsert|increment) )?\p{L}[\p{L}\p{M}\w]* *(?:$|[[+]))/iu;
/** Only after a typed step did `+` split without spaces. */
const EXACT_START = /^(?:read|write|delete|work) +\p{L}[\p{L}\p{M}\w]* *\+/iu;
const ANY_PLUS = / \+ |(?<!\+)\+(?= *\p{L})/u;

/**
 * A label as 0.7.0 read it: its brackets, and its phrases only if it had no other word.
 * @param isData whether a word names a table or the problem's data
 */
export function releasedMessage(
  call: Call,
  around: Surroundings,
  { edition }: Assignment,
  isData: (name: string) => boolean,
): ParsedMessage {
  const isFourth = isInForce(PHRASES_ON_ANY_ARROW, edition);
  const text = isFourth ? withoutSynonyms(call) : call.text;
  const takesPhrases = isFourth || (needsOperation(call) && call.arrow !== "dotted");
  const written = isFourth ? withLaterPhrases(inBrackets(text)) : inBrackets(text);
  if (takesPhrases && isAllPhrases(written)) {
    const label = printMessage(written).replace(STILL_FREE, "only if $1 is unchanged");
    const reading = readLabel(label, around);
    if (reading.ignored.length + reading.doubts.length === 0) return messageOf(reading);
  }
  return withWriteVerbs(call, inBrackets(text), isFourth, isData);
}

const inBrackets: (text: string) => ParsedMessage = memoized((text): ParsedMessage => {
  const { before, pairs, after } = splitAtBrackets(text);
  const parts = before.split(EXACT_START.test(text) ? ANY_PLUS : " + ").map((words, at, all) => ({
    words: inExactForm(words),
    pairs: at === all.length - 1 ? pairs : undefined,
  }));
  if (parts.at(-1)?.words === "" || !GOES_ON.test(after)) return { parts, comment: after };
  const more = inBrackets(after.slice(1));
  return { parts: [...parts, ...more.parts], comment: more.comment };
});

/** Takes `+ update seats with a lock` after brackets as further parts instead of a comment. */
function withLaterPhrases(message: ParsedMessage): ParsedMessage {
  if (!message.comment.startsWith("+")) return message;
  const later = withLaterPhrases(inBrackets(message.comment.slice(1)));
  const parts = [...message.parts, ...later.parts];
  return isAllPhrases(later) && parts.every(({ words }) => words !== "")
    ? { ...later, parts }
    : message;
}

function isAllPhrases({ parts }: ParsedMessage): boolean {
  const texts = parts.flatMap(({ words }) =>
    words
      .replace(/\s+/g, " ")
      .replace(/\.$/, "")
      .split(/ ?\+ ?/),
  );
  const phrased = texts.filter(hasOnlyPhrases);
  return (
    phrased.length > 0 && texts.every((text) => phrased.includes(text) || BARE_PART.test(text))
  );
}

const hasOnlyPhrases = memoized((text) =>
  PHRASED_PART.test(` ${text.replaceAll("’", "'").replace(STILL_FREE, "only if $1 is unchanged")}`),
);

function withoutSynonyms({ from, to, text }: Call): string {
  if (from.capacity.role === "store") return text.replace(CDC, "relay");
  return to.capacity.role === "broker" ? text.replace(PUBLISH, "send") : text;
}

/** Edition 4 read a bare `update rides` if it named data. Earlier editions took `+ insert bids` after brackets for a comment. */
function withWriteVerbs(
  call: Call,
  message: ParsedMessage,
  isFourth: boolean,
  isData: (name: string) => boolean,
): ParsedMessage {
  const { parts } = message;
  const names = parts.map(({ words }) => WRITE_STEP.exec(words)?.[1]);
  if (isFourth) {
    if (!needsOperation(call) || !names.some((it) => it !== undefined && isData(it)))
      return message;
    return { ...message, parts: parts.map(({ words, pairs = [] }) => ({ words, pairs })) };
  }
  const end = names.findIndex((it, at) => it !== undefined && parts[at - 1]?.pairs !== undefined);
  if (end < 0 || (names[0] !== undefined && needsOperation(call))) return message;
  return {
    parts: parts.slice(0, end),
    comment: `+ ${printMessage({ ...message, parts: parts.slice(end) })}`,
  };
}
