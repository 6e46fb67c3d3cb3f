import { topicOf } from "../../content/cards/card-topic.ts";
import { readCards } from "../../content/cards/read-cards.ts";
import type { Context } from "../../content/model/context.ts";
import { type Records, mocksOf } from "../record/records.ts";
import { readReviews } from "../schedule/review-log.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { type PlanItem, hasWorksheet } from "./plan-work.ts";

/**
 * A kata is done once solved, a worksheet once started, cards once all are rated, and a mock once
 * finished.
 */
export async function loadIsDone(
  ctx: Context,
  records: Records,
): Promise<(item: PlanItem) => boolean> {
  const workspace = findWorkspace(ctx.cwd);
  const rated = new Set(readReviews(workspace, ctx).map(({ card }) => card));
  // Reading every card takes longer than the rest of the plan.
  const cards = rated.size === 0 ? [] : await readCards(ctx);
  return ({ kind, slug }) => {
    if (kind === "kata") return records.of(slug).isSolved;
    if (kind === "worksheet") return hasWorksheet(workspace, slug);
    if (kind === "mock") return mocksOf(records).some(({ format }) => format === slug);
    const topicCards = cards.filter((card) => topicOf(card) === slug);
    return topicCards.length > 0 && topicCards.every(({ id }) => rated.has(id));
  };
}
