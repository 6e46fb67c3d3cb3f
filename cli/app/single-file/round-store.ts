import type { SessionEvent } from "../../../graders/rounds/index.ts";
import { PAGE } from "./page.ts";

const PREFIX = `kata-round:${PAGE.file}:`;

/** The events of the round that this browser has kept for a version of the system; none if it keeps nothing. */
export function readRound(version: number): SessionEvent[] {
  try {
    const events: unknown = JSON.parse(localStorage.getItem(PREFIX + version) ?? "[]");
    return Array.isArray(events) ? (events as SessionEvent[]) : [];
  } catch {
    return [];
  }
}

export function keepRound(version: number, events: readonly SessionEvent[]): void {
  try {
    if (events.length === 0) localStorage.removeItem(PREFIX + version);
    else localStorage.setItem(PREFIX + version, JSON.stringify(events));
  } catch {
    // The round goes on, but does not survive a reload.
  }
}
