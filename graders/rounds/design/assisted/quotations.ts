import { diffArrays } from "diff";
import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { refusal } from "./refusal.ts";

/** The share of a quote's words that a passage must have, in their order, to be the one that was meant. */
const MIN_QUOTED_SHARE = 0.8;
const ELLIPSIS = /\[?(?:\.{3}|…)\]?/;

/** The candidate's turn that has these words in a row. Letter case and punctuation do not matter. */
export function findQuote({ events }: Session, quote: string): SessionEvent | undefined {
  return events.find((event) => hasWords(candidateText(event), quote));
}

export function hasWords(text: string, quote: string): boolean {
  return wordsOf(quote).length > 0 && spaced(text).includes(spaced(quote));
}

/**
 * The candidate's own words that a quote stands for. It may join several passages, and a passage that was copied with
 * a slip gives way to the recorded sentence.
 * @throws KataError `tool-refused`
 */
export function quotedWords(session: Session, quote: string): string {
  if (findQuote(session, quote) !== undefined) return quote;
  const said = passagesOf(quote).map((passage) =>
    findQuote(session, passage) === undefined ? closestSentence(session, passage) : passage,
  );
  if (said.length > 0 && !said.includes(undefined)) return [...new Set(said)].join(" … ");
  throw refusal(
    `no recorded turn of the candidate contains "${quote}"`,
    "Send their whole message as `candidateSaid`, and copy their words from it. Leave out whatever they did not say.",
  );
}

/** The sentences of a quote, cut also where it leaves words out. */
export function passagesOf(quote: string): string[] {
  const passages = quote.split(ELLIPSIS).flatMap(sentencesOf);
  return passages.map((it) => it.trim()).filter((it) => wordsOf(it).length > 0);
}

/** The latest sentence of the candidate's that has nearly all of these words. */
function closestSentence({ events }: Session, passage: string): string | undefined {
  const words = wordsOf(passage);
  return events
    .flatMap((event) => sentencesOf(candidateText(event)))
    .findLast((sentence) => {
      const missing = diffArrays(words, wordsOf(sentence)).filter(({ removed }) => removed);
      return 1 - missing.flatMap(({ value }) => value).length / words.length >= MIN_QUOTED_SHARE;
    });
}

/** What the candidate said in an event, or "". */
export function candidateText(event: SessionEvent): string {
  const isCandidate =
    event.kind === "note" || (event.kind === "turn" && event.speaker === "candidate");
  return isCandidate ? event.text : "";
}

/** Chinese and Japanese have no spaces, so each of their characters counts as a word. */
export function wordsOf(text: string): string[] {
  const separated = text
    .normalize("NFKC")
    .replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/gu, " $& ");
  return (
    separated
      .toLowerCase()
      .replace(/['’]/g, "")
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  );
}

/** With a space around each word, so that a search matches only whole words. */
function spaced(text: string): string {
  return ` ${wordsOf(text).join(" ")} `;
}

export function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?!])\s+|\n+/);
}
