import type { Point } from "../../../katas/systems/uber-service/stub.ts";
import type { DriverApp } from "./driver-app.ts";

const MAX_SHOWN_OFFERS = 4;

/** A driver sees a trip, or takes it, this far from the pickup. */
export interface Encounter {
  readonly driver: string;
  readonly atMs: number;
  readonly meters: number;
}

export interface Trip {
  readonly id: string;
  readonly pickup: Point;
  readonly requestedMs: number;
  /** Whether the first driver who sees it will never take it. */
  readonly isUnpopular: boolean;
  /** The drivers who saw it, in that order. */
  readonly asked: Set<DriverApp>;
  readonly offers: (Encounter & { readonly isIgnored: boolean })[];
  match?: Encounter;
}

export function waitMsOf({ match, requestedMs }: Trip): number {
  return (match?.atMs ?? Infinity) - requestedMs;
}

/** What happened to one trip, for the report of an act. */
export function followTrip(trip: Trip, all: readonly Trip[]): string[] {
  const { id, pickup, requestedMs, offers, match } = trip;
  const when = ({ atMs, driver, meters }: Encounter): string =>
    `+${((atMs - requestedMs) / 1_000).toFixed(1)} s ${driver}, ${Math.round(meters)} m away,`;
  const rivals = all.filter(
    (it) => it.requestedMs < requestedMs && it.requestedMs + waitMsOf(it) > requestedMs,
  );
  const hidden = offers.length - MAX_SHOWN_OFFERS;
  return [
    `${id} is requested at (${pickup.x}, ${pickup.y}), while ${rivals.length} other trips wait`,
    ...offers
      .slice(0, MAX_SHOWN_OFFERS)
      .map(
        (it, at) =>
          `${when(it)} ${at === 0 ? "is the first to see it" : "sees it"}${it.isIgnored ? ", and ignores it" : ""}`,
      ),
    ...(hidden > 0 ? [`further offers: ${hidden}`] : []),
    match === undefined
      ? `no driver ever ${offers.length === 0 ? "sees" : "takes"} it`
      : `${when(match)} takes it`,
  ];
}
