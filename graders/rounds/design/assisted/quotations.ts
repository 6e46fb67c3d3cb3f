import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { refusal } from "./refusal.ts";

/** Shorter sentences, such as "Okay, got it", decide nothing. */
const MIN_STATEMENT_WORDS = 4;

/** The candidate's turn that has these words in a row. Letter case and punctuation do not matter. */
export function findQuote({ events }: Session, quote: string): SessionEvent | undefined {
  if (wordsOf(quote).length === 0) return undefined;
  return events.find((event) => spaced(candidateText(event)).includes(spaced(quote)));
}

/** @throws KataError `tool-refused` */
export function requireQuotes(session: Session, quotes: readonly string[]): void {
  const missing = [...new Set(quotes)].filter((quote) => findQuote(session, quote) === undefined);
  if (missing.length === 0) return;
  throw refusal(
    `no recorded turn of the candidate contains ${missing.map((it) => `"${it}"`).join(" or ")}`,
    "Send their whole message as `candidateSaid`, and quote one unbroken passage of it. Leave out whatever they did not say.",
  );
}

/** The sentences of these events that no drawing has quoted from, which is where an assistant's omissions are. */
export function unquotedSentences(
  { drawings }: Session,
  events: readonly SessionEvent[],
): string[] {
  const quoted = drawings.flatMap(({ quotes }) => quotes.flatMap(sentencesOf)).map(spaced);
  return events
    .flatMap((event) => sentencesOf(candidateText(event)))
    .filter(
      (sentence) =>
        wordsOf(sentence).length >= MIN_STATEMENT_WORDS &&
        !quoted.some((quote) => spaced(sentence).includes(quote)),
    );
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

function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?!])\s+|\n+/);
}
