import type { OpenProbe, Session, SessionEvent } from "../../graders/rounds/index.ts";

const NOT_JUDGED =
  "kata does not judge explanations, so say nothing that sounds like approval of the last one.";

/** What an event of `next_question` means for the question that was asked. Undefined if it is no result. */
export function resultText(
  event: SessionEvent,
  asked: OpenProbe["probe"] | undefined,
  { change }: Session,
): string | undefined {
  const hasNewNumbers = Object.keys(change?.set ?? {}).length > 0;
  if (event.kind === "result") return `Tell the candidate: ${event.text}`;
  if (event.kind !== "closed" || asked === undefined || asked.topic === "choice") return undefined;
  if (event.outcome === "skipped") return "Skipped.";
  if (asked.topic === "weakest")
    return "Only the report says whether their pick was right, so give no sign of it.";
  if ((asked.key === "twist" && hasNewNumbers) || event.unsettled === "blocked")
    return `Tell the candidate: ${event.text}`;
  if (asked.topic === "talk" || event.outcome === "answered") return NOT_JUDGED;
  if (event.outcome === "left")
    return "The last question stays unsolved. Say so, without giving its answer.";
  if (asked.entry !== undefined && asked.finding === undefined)
    return `Result: ${event.text} If they have repaired a failure, tell them that it is fixed. Otherwise go on without a comment.`;
  if (asked.entry !== undefined) return `Tell the candidate: ${event.text}`;
  return asked.topic === "weakness"
    ? "The change fixes the last weak point. You may ask what it costs."
    : "The last answer is on the board, which does not mean that it is correct.";
}
