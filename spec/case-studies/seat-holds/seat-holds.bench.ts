/** Budgets of `seat-holds`. */
import { defineBench, inBatches } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/seat-holds/stub.ts";

type Subject = typeof Stub;
const ROW = 100;
const seatAt = (index: number): Stub.Seat => ({ row: Math.floor(index / ROW), seat: index % ROW });

export const bench = defineBench<Subject>("seat-holds", {
  workloads: [
    {
      id: "rush",
      rule: 12,
      what: "100 holds that are released or expire, among 2,000 seats",
      maxRatio: 30,
      setup: (subject) => rush(subject, 2_000),
    },
  ],
  growth: [
    {
      id: "hold-grows",
      rule: 12,
      what: "a hold, by number of seats, half of them held or sold",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.45,
      setup: rush,
    },
    {
      id: "group-grows",
      rule: 12,
      what: "holdTogether and counts, by length of the row",
      sizes: [400, 2_000, 10_000],
      maxExcess: 0.6,
      setup: ({ SeatMap }, size) => {
        const map = new SeatMap({ clock: new VirtualClock(), rows: [size], holdMs: 10 });
        map.hold("ana", [{ row: 0, seat: size / 2 }]);
        return () => [map.release(map.holdTogether("ben", 4)!.id), map.counts()];
      },
    },
  ],
  memory: [
    {
      id: "ended-holds",
      rule: 13,
      what: "each of 50,000 one-time buyers whose hold is released or expires",
      elements: 50_000,
      maxBytes: 20,
      fill: ({ SeatMap }) => {
        const clock = new VirtualClock();
        const map = new SeatMap({ clock, rows: [ROW], holdMs: 50, maxPerBuyer: 4 });
        for (let i = 0; i < 50_000; i += 1) {
          const { id } = map.hold(`buyer-${i}`, [seatAt(i % ROW)])!;
          if (i % 2 === 0) map.release(id);
          clock.advance(1);
        }
        return map;
      },
    },
  ],
});

/** A quarter of the seats are sold. Half are held in turn, and every other hold runs until it expires. */
function rush({ SeatMap }: Subject, size: number): () => void {
  const clock = new VirtualClock();
  const rows = Array.from({ length: size / ROW }, () => ROW);
  const map = new SeatMap({ clock, rows, holdMs: size / 2 - 1, maxPerBuyer: 4 });
  for (let i = 0; i < size / 4; i += 1)
    map.confirm(map.hold(`early-${i}`, [seatAt(i)])!.id, `order-${i}`);
  const visits = Array.from({ length: size / 2 }, (_, i) => ({
    buyer: `buyer-${i}`,
    seat: seatAt(size / 2 + i),
  }));
  const visit = ({ buyer, seat }: (typeof visits)[number]): void => {
    clock.advance(1);
    const { id } = map.hold(buyer, [seat])!;
    map.state(seat);
    map.confirm(id, "order-0");
    if (seat.seat % 2 === 0) map.release(id);
  };
  visits.forEach(visit);
  return inBatches(visits, 100, visit);
}
