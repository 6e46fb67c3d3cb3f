import type { Session } from "../session.ts";

/** A chat has no Ctrl-C, so a silence longer than this is taken as a break. */
const BREAK_MS = 15 * 60_000;

/** The session time in milliseconds of a round that an assistant leads. */
export function assistedTime({ at, events, isPaused, isDone }: Session, epochMs: number): number {
  const silenceMs = epochMs - (events.at(-1)?.epochMs ?? epochMs);
  return isPaused || isDone || silenceMs > BREAK_MS ? at : at + Math.max(0, silenceMs);
}
