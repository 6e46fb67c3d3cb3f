import type { Session } from "../session.ts";

/** A silence longer than this counts as a break, since a chat has no Ctrl-C to stop the clock. */
const BREAK_MS = 15 * 60_000;

/** Session time in milliseconds of a mock interview that an assistant leads. */
export function assistedTime(session: Session, epochMs: number): number {
  const { at, events, isClockStopped, isDone } = session;
  const silenceMs = epochMs - (events.at(-1)?.epochMs ?? epochMs);
  return isClockStopped || isDone || awaitsModel(session) || silenceMs > BREAK_MS
    ? at
    : at + Math.max(0, silenceMs);
}

/** Whether the model in the app has to speak next. The clock stops until it has. */
export function awaitsModel({ isInApp, events }: Session): boolean {
  const last = events.findLast(({ kind }) => kind === "turn" || kind === "handover");
  return isInApp && (last?.kind !== "turn" || last.speaker === "candidate");
}
