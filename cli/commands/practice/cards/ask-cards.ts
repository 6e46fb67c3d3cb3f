import type { Card } from "../../../../graders/index.ts";
import { RATINGS, type Rating } from "../../../../graders/practice/schedule/rate-attempt.ts";
import { appendReview } from "../../../../graders/practice/schedule/review-log.ts";
import type { CliContext } from "../../../context.ts";
import type { LineSource } from "../../../ui/terminal/line-source.ts";
import { answerText, questionText } from "./card-text.ts";

/** Caps the time per card: beyond this, the user has probably walked away. */
const MAX_CARD_SECONDS = 300;
const DAY_MS = 86_400_000;

/**
 * Asks each card, reveals its answer, and saves the rating immediately.
 * @returns the ratings given
 */
export async function askCards(
  ctx: CliContext,
  workspace: string,
  cards: readonly Card[],
  lines: LineSource,
): Promise<Rating[]> {
  const ratings: Rating[] = [];
  for (const [index, card] of cards.entries()) {
    const askedAt = ctx.now();
    const heading = `${index + 1} of ${cards.length}, ${card.kata ?? card.chapter}`;
    ctx.stdout.write(`\n${questionText(heading, card.question, ctx)}`);
    if ((await ask(ctx, lines, "Answer aloud, then press Enter (q quits).")) === undefined) break;
    ctx.stdout.write(`${answerText(card, ctx)}\n`);
    const rating = await askRating(ctx, lines);
    if (rating === undefined) break;
    const at = ctx.now();
    const seconds = Math.min(
      MAX_CARD_SECONDS,
      Math.max(0, Math.round((at.getTime() - askedAt.getTime()) / 1000)),
    );
    appendReview(workspace, { card: card.id, at, rating, seconds });
    ratings.push(rating);
  }
  return ratings;
}

async function askRating(ctx: CliContext, lines: LineSource): Promise<Rating | undefined> {
  for (;;) {
    const typed = await ask(
      ctx,
      lines,
      `How did it go? ${RATINGS.map((it, at) => `${at + 1} ${it}`).join(", ")}`,
    );
    if (typed === undefined) return undefined;
    const rating = RATINGS.find((it, at) =>
      [String(at + 1), it, it[0]].includes(typed.toLowerCase()),
    );
    if (rating !== undefined) return rating;
  }
}

/** Prompts for a line. Returns undefined if the user quits. */
export async function ask(
  ctx: CliContext,
  lines: LineSource,
  prompt: string,
): Promise<string | undefined> {
  ctx.stdout.write(`${prompt}\n`);
  const typed = (await lines.next(DAY_MS))?.trim();
  return typed === "q" ? undefined : typed;
}
