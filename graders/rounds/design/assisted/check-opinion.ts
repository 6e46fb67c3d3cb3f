import { type AssistantOpinion, assistantOpinion } from "./assistant-opinion.ts";
import type { FalseClaim, RubricRating } from "../session-event.ts";
import type { Session } from "../session.ts";
import { findQuote, wordsOf } from "./quotations.ts";
import { refusal } from "./refusal.ts";

/** Fewer words can be found in any conversation. */
const MIN_QUOTE_WORDS = 4;
const ELLIPSIS = /\.{3}|…/;

export interface CheckedOpinion {
  /** What to add to the log. Undefined if nothing is both new and sound. */
  readonly accepted: AssistantOpinion | undefined;
  /** Each part that was left out, and why. */
  readonly problems: readonly string[];
}

/**
 * Keeps each score and each false claim that has a real quotation, so that one bad part loses no other.
 * A score is final, so that the candidate cannot argue it up.
 * @throws KataError `tool-refused` if the interview has not ended
 */
export function checkOpinion(session: Session, sent: AssistantOpinion): CheckedOpinion {
  if (!session.isDone)
    throw refusal(
      "the interview has not ended",
      "Send the rubric after kata's result. An earlier interview can no longer be rated.",
    );
  const known = assistantOpinion(session);
  const rows = session.system.rubric.map(({ id }) => id);
  const noQuote = `quote at least ${MIN_QUOTE_WORDS} words in a row from a recorded turn of the candidate`;
  const problems: string[] = [];

  const ratings: RubricRating[] = [];
  for (const rating of sent.ratings) {
    const { row, score, quote = "" } = rating;
    const earlier = [...(known?.ratings ?? []), ...ratings].findLast((it) => it.row === row);
    if (!rows.includes(row)) problems.push(`${row}: use one of the rows ${rows.join(", ")}`);
    else if (earlier?.score !== undefined) {
      if (earlier.score !== score) problems.push(`${row}: its first score is final`);
    } else if (score === undefined) ratings.push({ row, reason: rating.reason });
    else if (wasSaid(session, quote)) ratings.push(rating);
    else problems.push(`${row}: ${noQuote}`);
  }

  const claims: FalseClaim[] = [];
  for (const claim of sent.falseClaims ?? []) {
    const earlier = [...(known?.falseClaims ?? []), ...claims];
    if (!wasSaid(session, claim.quote)) problems.push(`"${claim.quote}": ${noQuote}`);
    else if (!earlier.some(({ quote }) => isSameQuote(quote, claim.quote))) claims.push(claim);
  }
  const saysNone = sent.falseClaims?.length === 0 && known?.falseClaims === undefined;
  if (claims.length > 0 || saysNone)
    return { accepted: { ratings, falseClaims: claims }, problems };
  return { accepted: ratings.length > 0 ? { ratings } : undefined, problems };
}

/** A quotation may mark what it leaves out with an ellipsis. */
function wasSaid(session: Session, quote: string): boolean {
  const passages = quote.split(ELLIPSIS).filter((it) => wordsOf(it).length > 0);
  return (
    passages.some((it) => wordsOf(it).length >= MIN_QUOTE_WORDS) &&
    passages.every((it) => findQuote(session, it) !== undefined)
  );
}

function isSameQuote(one: string, other: string): boolean {
  return wordsOf(one).join() === wordsOf(other).join();
}
