import type { SessionEvent } from "../../../graders/rounds/index.ts";
import { PAGE } from "./page.ts";
import { readStored, store } from "../data/browser-storage.ts";

const PREFIX = `kata-round:${PAGE.file}:`;

/** The events of the round that this browser has kept for a version of the system; none if it keeps nothing. */
export function readRound(version: number): SessionEvent[] {
  try {
    const events: unknown = JSON.parse(readStored(PREFIX + version) ?? "[]");
    return Array.isArray(events) ? (events as SessionEvent[]) : [];
  } catch {
    return [];
  }
}

export function keepRound(version: number, events: readonly SessionEvent[]): void {
  store(PREFIX + version, events.length === 0 ? undefined : JSON.stringify(events));
}
