import { findWorkspace } from "../../../../../graders/records/index.ts";
import {
  type Deck,
  type PlannedCard,
  rateCard,
  type Rating,
  RATINGS,
  subjectOf,
  undoRating,
  nameOfId,
} from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { RATING_MEANINGS } from "../../../../ui/rating-meanings.ts";
import type { LineSource } from "../../../io/line-source.ts";
import { ask } from "../../../io/prompt.ts";
import { answerText, questionText } from "./card-text.ts";

const RATING_PROMPT = [
  "How did it go?",
  ...RATINGS.map((rating, at) => `  ${at + 1} ${rating.padEnd(6)} ${RATING_MEANINGS[rating]}`),
].join("\n");

/**
 * Asks each card, reveals its answer, and saves the rating immediately.
 * @returns the cards that were rated
 */
export async function askCards(
  ctx: CliContext,
  cards: readonly PlannedCard[],
  deck: Deck,
  lines: LineSource,
): Promise<PlannedCard[]> {
  const workspace = findWorkspace(ctx.cwd);
  const rated: PlannedCard[] = [];
  for (let card = cards[0]; card !== undefined; card = cards[rated.length]) {
    const askedAt = ctx.now();
    const heading = `${rated.length + 1} of ${cards.length}, ${nameOfId(subjectOf(card, deck))}`;
    ctx.stdout.write(`\n${questionText(heading, card.question, ctx)}`);
    const reply = await askCard(ctx, card, lines, rated.length > 0);
    if (reply === undefined) break;
    if (reply === "undo") {
      const last = rated.pop();
      if (last !== undefined) undoRating(workspace, { card: last.id, turn: last.reviews.length });
      ctx.stdout.write(
        last === undefined ? "Nothing to undo yet.\n" : "Took back your last rating.\n",
      );
      continue;
    }
    const at = ctx.now();
    const seconds = (at.getTime() - askedAt.getTime()) / 1000;
    if (
      !rateCard(workspace, { card: card.id, turn: card.reviews.length, at, rating: reply, seconds })
    )
      ctx.stdout.write("You rated this card in another window, and that rating stays.\n");
    rated.push(card);
  }
  return rated;
}

async function askCard(
  ctx: CliContext,
  card: PlannedCard,
  lines: LineSource,
  canUndo: boolean,
): Promise<Rating | "undo" | undefined> {
  const keys = canUndo ? "u undoes your last rating, q quits" : "q quits";
  let typed = await ask(ctx, lines, `Answer aloud, then press Enter (${keys}).`);
  if (typed !== undefined && typed !== "u") ctx.stdout.write(`${answerText(card, ctx)}\n`);
  while (typed !== undefined && typed !== "u") {
    typed = await ask(ctx, lines, RATING_PROMPT);
    const rating = parseRating(typed ?? "");
    if (rating !== undefined) return rating;
  }
  return typed === "u" ? "undo" : undefined;
}

function parseRating(typed: string): Rating | undefined {
  return RATINGS.find((it, at) => [String(at + 1), it, it[0]].includes(typed.toLowerCase()));
}
