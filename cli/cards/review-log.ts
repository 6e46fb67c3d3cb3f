import { join } from "node:path";
import type { CliContext } from "../context.ts";
import { RATINGS, type Rating } from "../drill/rate-attempt.ts";
import { appendLine } from "../workspace/append-line.ts";
import { instantOf } from "../workspace/instant.ts";
import { readLog } from "../workspace/read-log.ts";
import { STATE } from "../workspace/workspace.ts";
import { cannotWrite } from "../workspace/write-problem.ts";

/** One answer to one card. */
export interface CardReview {
  readonly card: string;
  readonly at: Date;
  readonly rating: Rating;
  readonly seconds: number;
}

/** Apart from the history, which every command reads: there are some ten of these a day. */
function logFile(workspace: string): string {
  return join(workspace, STATE, "cards.ndjson");
}

const SILENT = { stderr: { write: (): boolean => true } };

/** Oldest first. A torn line costs that review and no other. @param ctx gets a warning about it */
export function readReviews(
  workspace: string,
  ctx: Pick<CliContext, "stderr"> = SILENT,
): CardReview[] {
  return readLog(ctx, logFile(workspace), (line) => {
    try {
      const review = JSON.parse(line) as CardReview;
      const isWhole =
        typeof review.card === "string" &&
        RATINGS.includes(review.rating) &&
        Number.isFinite(review.seconds);
      const at = instantOf(review.at);
      return isWhole && at !== undefined ? { ...review, at } : undefined;
    } catch {
      return undefined;
    }
  });
}

/** @throws KataError `cannot-write` */
export function appendReview(workspace: string, review: CardReview): void {
  const file = logFile(workspace);
  try {
    appendLine(file, JSON.stringify(review));
  } catch (error) {
    throw cannotWrite(file, error);
  }
}
