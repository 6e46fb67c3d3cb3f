import { isAnswer } from "../at-a-loss.ts";
import { type Probe, spokenQuestion } from "../probes/probe.ts";
import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";

/** A question of the interviewer's, and all that was said about it. */
export interface Exchange {
  /** A probe's key, or the question of a follow-up. */
  readonly id: string;
  readonly at: number;
  readonly ask: string;
  readonly worked: string;
  /** Exactly one of these two is there. */
  readonly probe?: Probe;
  readonly followUp?: SessionEvent & { readonly kind: "follow-up" };
  readonly events: SessionEvent[];
}

/** The questions in order, and what the candidate said or asked outside of any. */
export function exchangesOf({ events }: Pick<Session, "events">): {
  exchanges: Exchange[];
  others: SessionEvent[];
} {
  const exchanges: Exchange[] = [];
  const others: SessionEvent[] = [];
  let current: Exchange | undefined;
  for (const event of events) {
    const { kind } = event;
    const staysOpen = current?.probe !== undefined && current.probe.topic !== "estimate";
    if (kind === "twist" || (kind === "section" && !staysOpen)) current = undefined;
    if (kind === "probe" && event.probe.topic === "choice") {
      // Picking a topic has no right answer to compare with.
      current = undefined;
    } else if (kind === "probe" || kind === "follow-up") {
      current = begin(event);
      exchanges.push(current);
    } else {
      (current === undefined || kind === "question" || kind === "section"
        ? others
        : current.events
      ).push(event);
    }

    // It came from an assistant's wrong drawing.
    if (kind === "closed" && event.outcome === "withdrawn" && current !== undefined)
      exchanges.pop();
    if (kind === "closed") current = undefined;
  }
  if (current !== undefined && wasNeverAsked(current, events)) exchanges.pop();
  return { exchanges, others };
}

/** kata hands an assistant its next question at once, and the round can end before the candidate hears it. */
function wasNeverAsked(last: Exchange, all: readonly SessionEvent[]): boolean {
  const isAssisted = all.findLast((it) => it.kind === "handover")?.to === "assistant";
  const signs = ["turn", "note", "hint", "drawn", "handover"];
  return isAssisted && !last.events.some(({ kind }) => signs.includes(kind));
}

/** All that the candidate said in these events. */
export function repliesIn(events: readonly SessionEvent[]): string[] {
  return events.flatMap((event) =>
    event.kind === "note" || (event.kind === "turn" && event.speaker === "candidate")
      ? event.text
      : [],
  );
}

export function hasAnswer(events: readonly SessionEvent[]): boolean {
  return events.some(isAnswer);
}

function begin(event: SessionEvent & { readonly kind: "probe" | "follow-up" }): Exchange {
  const { at } = event;
  if (event.kind === "follow-up") {
    const { ask, answer, listenFor } = event;
    const worked = answer ?? `It covers: ${listenFor.join("; ")}.`;
    return { id: ask, at, ask, worked, followUp: event, events: [] };
  }
  const { probe } = event;
  return { id: probe.key, at, ask: spokenQuestion(probe), worked: probe.worked, probe, events: [] };
}
