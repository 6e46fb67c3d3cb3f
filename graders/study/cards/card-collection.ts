import type { Card } from "./card.ts";
import { readCards } from "./read-cards.ts";
import { readIndex } from "../../katas/catalog/read-index.ts";
import type { Context } from "../../model/context.ts";
import { lessonOf } from "../syllabus/most-asked.ts";
import { readMilestones } from "../../records/history/milestones.ts";
import { readRecords } from "../../records/history/records.ts";
import { touchedChapters } from "../syllabus/coverage.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { type CardReview, readReviews } from "./review-log.ts";

/** Every card, and what the user has done that decides which ones are asked. */
export interface CardCollection {
  readonly open: readonly Card[];
  /** These would give away the solution of a kata. */
  readonly locked: readonly Card[];
  readonly reviews: readonly CardReview[];
  /** The lessons that the user has read, or tried a kata or a card of. */
  readonly taught: ReadonlySet<string>;
}

export async function readCardCollection(ctx: Context): Promise<CardCollection> {
  const workspace = findWorkspace(ctx.cwd);
  const cards = await readCards(ctx);
  const records = readRecords(ctx);
  const reviews = readReviews(workspace, ctx);
  const rated = new Set(reviews.map(({ card }) => card));
  const isOpen = ({ kata }: Card): boolean => kata === undefined || records.of(kata).isUnlocked;
  return {
    open: cards.filter(isOpen),
    locked: cards.filter((card) => !isOpen(card)),
    reviews,
    taught: new Set([
      ...touchedChapters(await readIndex(ctx), records, readMilestones(workspace)),
      ...cards.filter(({ id }) => rated.has(id)).map(lessonOf),
    ]),
  };
}
