/** Opens a seat map for scripts, which refer to holds by position. */
import { holds, stringify, verbatim } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/seat-holds/stub.ts";

export type Setup = Omit<Stub.SeatMapOptions, "clock">;
type Which = { readonly at: number };

export const LATEST = { ...verbatim("latest hold"), at: -1 };
export const PREVIOUS = { ...verbatim("previous hold"), at: -2 };
export const FIRST = { ...verbatim("first hold"), at: 0 };

const copyOf = (seats: readonly Stub.Seat[]): Stub.Seat[] =>
  seats.map(({ row, seat }) => ({ row, seat }));

/** @param lend prepares each array and object before the map gets it */
export function openMap(
  SeatMap: typeof Stub.SeatMap,
  options: Stub.SeatMapOptions,
  lend: <Data>(data: Data) => Data = (data) => data,
): object {
  const map = new SeatMap({ ...options, rows: lend([...options.rows]) });
  const ids: string[] = [];
  const named = (hold: Stub.Hold | null): Stub.Hold | null => {
    if (!hold) return hold;
    const { id, seats, expiresAtMs } = hold;
    holds(
      typeof id === "string" && !ids.includes(id),
      "the hold's ID",
      "a new string",
      stringify(id),
    );
    return { id: `#${ids.push(id)}`, seats: copyOf(seats), expiresAtMs };
  };
  return {
    hold: (buyer: string, seats: Stub.Seat[]) =>
      named(map.hold(buyer, lend(copyOf(seats).map(lend)))),
    holdTogether: (buyer: string, count: number) => named(map.holdTogether(buyer, count)),
    release: ({ at }: Which) => map.release(ids.at(at) ?? "no such hold"),
    state: (seat: Stub.Seat) => map.state({ ...seat }),
    confirm({ at }: Which, order: string): unknown {
      const sale = map.confirm(ids.at(at) ?? "no such hold", order);
      if (!sale) return sale;
      const { orderId, buyer, seats, soldAtMs } = sale;
      return { orderId, buyer, seats: copyOf(seats), soldAtMs };
    },
    counts(): unknown {
      const { free, held, sold } = map.counts();
      return { free, held, sold };
    },
  };
}
