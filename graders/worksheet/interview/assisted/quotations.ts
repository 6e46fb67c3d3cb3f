import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { refusal } from "./refusal.ts";

/** The candidate's turn that has these words in a row. Letter case and punctuation do not matter. */
export function findQuote({ events }: Session, quote: string): SessionEvent | undefined {
  const spaced = (text: string): string => ` ${wordsOf(text).join(" ")} `;
  if (wordsOf(quote).length === 0) return undefined;
  return events.find((event) => spaced(candidateText(event)).includes(spaced(quote)));
}

/** @throws KataError `tool-refused` */
export function requireQuotes(session: Session, quotes: readonly string[]): void {
  const missing = [...new Set(quotes)].filter((quote) => findQuote(session, quote) === undefined);
  if (missing.length === 0) return;
  throw refusal(
    `no recorded turn of the candidate contains ${missing.map((it) => `"${it}"`).join(" or ")}`,
    "Record their message with record_turn first, and quote one unbroken passage of it. Leave out whatever they did not say.",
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
  const spaced = text
    .normalize("NFKC")
    .replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/gu, " $& ");
  return (
    spaced
      .toLowerCase()
      .replace(/['’]/g, "")
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  );
}
