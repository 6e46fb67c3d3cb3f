import type { Session } from "../session.ts";

export function isAskingWeakest({ open }: Session): boolean {
  return open?.probe.topic === "weakest";
}

/** The options that the candidate has picked since the open question was asked, in order. */
export function picksSoFar({ events }: Session): string[] {
  const askedAt = events.findLastIndex(({ kind }) => kind === "probe");
  return events
    .slice(askedAt)
    .flatMap((it) => (it.kind === "note" && it.pick !== undefined ? it.text : []));
}

/** The box that the candidate has picked last, while the question about the weakest box or step is open. */
export function weakestBox(session: Session): string | undefined {
  if (!isAskingWeakest(session)) return undefined;
  return picksSoFar(session).findLast((it) => session.open?.probe.choices?.includes(it));
}
