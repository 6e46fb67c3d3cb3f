import type { Session } from "../session.ts";

export type AssistantNoun = "assistant" | "model";

/** The word after "your" for whoever led the interview. `isInApp` is no help, since kata may have taken over. */
export function assistantNoun({ events }: Pick<Session, "events">): AssistantNoun {
  const last = events.findLast((it) => it.kind === "handover" && it.to === "assistant");
  return last?.kind === "handover" && last.isInApp === true ? "model" : "assistant";
}
