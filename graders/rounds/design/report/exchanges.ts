import { type Probe, spokenQuestion } from "../probes/probe.ts";
import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";

/** A question of the interviewer's, and all that was said about it. */
export interface Exchange {
  readonly at: number;
  readonly ask: string;
  readonly worked: string;
  /** Absent for a question from the script. */
  readonly probe?: Probe;
  readonly events: SessionEvent[];
}

/** The questions in order, and what the candidate said or asked outside of any. */
export function exchangesOf({ events }: Session): {
  exchanges: Exchange[];
  others: SessionEvent[];
} {
  const exchanges: Exchange[] = [];
  const others: SessionEvent[] = [];
  let current: Exchange | undefined;
  for (const event of events) {
    const { kind, at } = event;
    const staysOpen = current?.probe !== undefined && current.probe.topic !== "estimate";
    if (kind === "twist" || (kind === "section" && !staysOpen)) current = undefined;
    if (kind === "probe" || kind === "follow-up") {
      current =
        kind === "probe"
          ? {
              at,
              ask: spokenQuestion(event.probe),
              worked: event.probe.worked,
              probe: event.probe,
              events: [],
            }
          : {
              at,
              ask: event.ask,
              worked: event.answer ?? `It covers: ${event.listenFor.join("; ")}.`,
              events: [],
            };
      exchanges.push(current);
    } else {
      (current === undefined || kind === "question" || kind === "section"
        ? others
        : current.events
      ).push(event);
    }
    if (kind === "closed") current = undefined;
  }
  return { exchanges, others };
}
