import type { Box } from "../../design/design.ts";
import { attributeOf } from "../../task/further-attributes.ts";
import { includesName, normalizeName } from "../../text/names.ts";
import { findPhrases, NEGATION, stemsOf } from "../phrases/find-phrases.ts";
import { type Phrase, phrasesFavoring } from "../phrases/phrase-table.ts";
import { TIMING } from "../phrases/timing-phrases.ts";
import { slotNames } from "./own-names.ts";
import { type Offer, readLine } from "./read-line.ts";
import { type LinePart, type LinePlace, printLine } from "./step-line.ts";

/* Searches the phrases for the words of a line that the reader has left over. A hit is only ever offered. */

export interface Completion extends Offer {
  /** The stems of the typed words that call for this completion. */
  readonly terms?: readonly string[];
}

export interface Unread {
  readonly words: string;
  readonly part: LinePart;
  readonly to: Box;
}

/** An attribute whose brackets are not closed yet. */
const OPEN_BRACKET = /\[[^\]]*$/;
const CHANGE_STREAM = /outbox|cdc|debezium|change (?:data|stream)|binlog|\bwal\b/i;

/** The first words of a line that are in doubt, or else its last ignored words. */
export function unreadIn(typed: string, place: LinePlace): Unread | undefined {
  const [bracket] = OPEN_BRACKET.exec(typed) ?? [];
  const line = readLine(typed.replace(OPEN_BRACKET, ""), place);
  if ("note" in line) return undefined;
  const [doubt] = line.doubts;
  const words = bracket ?? doubt?.words ?? line.ignored.at(-1);
  const part = line.parts[doubt?.part || (place.part ?? 0)] ?? line.parts[0];
  return words && part && typed.includes(words) ? { words, part, to: line.to } : undefined;
}

/** The phrases for a line's unread words, best first. */
export function phrasesFor(
  typed: string,
  unread: Unread | undefined,
  place: LinePlace,
): Completion[] {
  if (unread === undefined) return [];
  const { words, part, to } = unread;
  const verb = part.verb === "reply" ? "call" : part.verb;
  // The "id" in "request id" is not the column `id`.
  const named = words.replace(/(?<!\b(?:on|by))[ _]id\b/gi, "id");
  const names = slotNames(part, place, true)
    .map(({ label }) => label)
    .filter((name) => includesName(named, name) || includesName(named, normalizeName(name)));
  if (names.length === 0) names.push(...(words.match(/\b[a-z]+(?:_|(?=[A-Z]))\w+\b(?!\()/g) ?? []));
  // Nobody routes among a provider's machines, so a key there is an idempotency key.
  const known = phrasesFavoring(to.kind === "external" ? "key" : place.asked);
  const isBracket = words.startsWith("[");
  const phrases = findPhrases(words, { verb, data: "" }, names, [
    ...(isBracket ? [] : [...known, ...TIMING]),
    ...answersAt(place, verb).filter(({ text }) => isBracket || !text.startsWith("[runs")),
  ]);
  const found = phrases.map(({ clause, technique, terms }) => ({
    ...(clause.startsWith("[")
      ? { label: technique ?? clause }
      : { label: clause, detail: technique, terms }),
    line: replaceLast(typed, words, clause),
  }));
  if (verb !== "send" || !CHANGE_STREAM.test(words) || words.search(NEGATION) >= 0) return found;
  const relay = {
    label: "relay",
    detail: "from the store, by outbox or CDC",
    line: printLine({ parts: [{ ...part, verb: "relay" }], timing: new Map() }),
    terms: stemsOf("transactional outbox CDC Debezium change data capture"),
  };
  return [relay, ...found];
}

export function replaceLast(text: string, old: string, replacement: string): string {
  const at = text.lastIndexOf(old);
  return at < 0 ? text : text.slice(0, at) + replacement + text.slice(at + old.length);
}

/** The attributes without a phrase, such as the answers to a design problem's own questions. */
function answersAt({ subject: { task } }: LinePlace, verb: string): Phrase[] {
  return ["runs", "filledBy", "input", ...Object.keys(task.questions)].flatMap((name) =>
    Object.entries(attributeOf(task, name)?.choices ?? {}).map(([value, technique]) => ({
      text: `[${name}=${value}]`,
      pairs: [[name, value] as const],
      verbs: [verb],
      technique,
      terms: [name],
    })),
  );
}
