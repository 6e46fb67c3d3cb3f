import { selfRating } from "../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../context.ts";
import type { OpenSession } from "./open-session.ts";
import { keepEvent, updateReport } from "./round-files.ts";

/**
 * Saves which points of a good answer the candidate says that they made, in place of any earlier rating.
 * @throws KataError `bad-request`, `cannot-write`
 */
export function rateAnswer(
  ctx: CliContext,
  open: OpenSession,
  question: string,
  made: readonly number[],
): void {
  const rating = selfRating(open.session, question, made);
  keepEvent(open, rating);
  open.session.apply(rating);
  updateReport(ctx, open);
}
