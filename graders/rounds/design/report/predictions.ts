import { subjectOf } from "../probes/probe.ts";
import type { Session } from "../session.ts";
import { exchangesOf } from "./exchanges.ts";

/** The candidate named the box that would give way, before kata showed it. */
export interface Prediction {
  /** The ID of a check, or `growth`. */
  readonly check: string;
  readonly ask: string;
  /** The log of a round from version 0.4.0 does not say which box was named. */
  readonly guess: string | undefined;
  readonly isRight: boolean;
}

export function predictionsOf(session: Pick<Session, "events">): Prediction[] {
  return exchangesOf(session).exchanges.flatMap(({ probe, events }) => {
    const { guess, isPredicted } = events.find((it) => it.kind === "figure") ?? {};
    return probe === undefined || isPredicted === undefined
      ? []
      : { check: subjectOf(probe), ask: probe.scene ?? probe.ask, guess, isRight: isPredicted };
  });
}
