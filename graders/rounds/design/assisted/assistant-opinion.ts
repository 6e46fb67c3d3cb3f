import type { Concern, FalseClaim, RubricRating } from "../session-event.ts";
import type { Session } from "../session.ts";

/** What the user's assistant thought of the conversation. */
export interface AssistantOpinion {
  readonly ratings: readonly RubricRating[];
  /** Undefined if the assistant has not said whether there were any. */
  readonly falseClaims?: readonly FalseClaim[] | undefined;
  readonly concerns?: readonly Concern[] | undefined;
}

/** All that the assistant has sent, which can take several calls. Undefined if it has sent nothing. */
export function assistantOpinion({ events }: Session): AssistantOpinion | undefined {
  const parts = events.filter((event) => event.kind === "opinion");
  if (parts.length === 0) return undefined;
  const byRow = new Map(parts.flatMap(({ ratings }) => ratings.map((it) => [it.row, it] as const)));
  const hasChecked = parts.some(({ falseClaims }) => falseClaims !== undefined);
  return {
    ratings: [...byRow.values()],
    falseClaims: hasChecked ? parts.flatMap(({ falseClaims = [] }) => falseClaims) : undefined,
    concerns: parts.flatMap(({ concerns = [] }) => concerns),
  };
}
