import type { Command } from "./command.ts";

const IDLE_REPLIES: Readonly<Partial<Record<Command["kind"], string>>> = {
  ask: "There are no more follow-ups for this section.",
  pass: "There are no more follow-ups for this section.",
  ready: "This section has only just begun. To leave it too, try again in a moment.",
  pick: "There is no such option.",
  back: "This is the first section.",
  "maybe-done": "Type next to leave this section, or /done to end the interview.",
  next: "This section has only just begun. To leave it too, type skip.",
  twist: "The requirement has already changed.",
  undo: "I have written nothing on your worksheet that I could take back.",
};

/** The reply to a command that had no effect. */
export function idleReply({ kind }: Command): string {
  return IDLE_REPLIES[kind] ?? "There is nothing to do.";
}
