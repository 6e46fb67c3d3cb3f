import { readCards } from "../../graders/index.ts";
import { topicOf } from "../cards/card-topic.ts";
import { readReviews } from "../cards/review-log.ts";
import type { CliContext } from "../context.ts";
import { type Records, mocksOf } from "../record/records.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { type PlanItem, hasWorksheet } from "./plan-work.ts";

/** A kata is done when it is passed, a worksheet once begun, cards when all are rated, a mock when held. */
export async function whatIsDone(
  ctx: CliContext,
  records: Records,
): Promise<(item: PlanItem) => boolean> {
  const workspace = findWorkspace(ctx.cwd);
  const rated = new Set(readReviews(workspace, ctx).map(({ card }) => card));
  // Reading every card takes longer than the rest of the plan.
  const cards = rated.size === 0 ? [] : await readCards(ctx);
  return ({ kind, slug }) => {
    if (kind === "kata") return records.of(slug).state === "passed";
    if (kind === "worksheet") return hasWorksheet(workspace, slug);
    if (kind === "mock") return mocksOf(records).some(({ format }) => format === slug);
    const own = cards.filter((card) => topicOf(card) === slug);
    return own.length > 0 && own.every(({ id }) => rated.has(id));
  };
}
