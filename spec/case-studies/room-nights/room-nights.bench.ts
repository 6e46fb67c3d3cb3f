/** Budgets of `room-nights`. */
import { defineBench, inBatches } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/room-nights/stub.ts";

type Subject = typeof Stub;
const types = [{ name: "twin", rooms: 10_000, overbookPercent: 10 }];
const arrivals = Array.from({ length: 100 }, (_, i) => 1 + ((i * 37) % 100));

export const bench = defineBench<Subject>("room-nights", {
  workloads: [
    {
      id: "season",
      rule: 13,
      what: "50 searches, holds and cancellations beside 2,000 bookings",
      maxRatio: 30,
      setup: (subject) => season(subject, 2_000),
    },
  ],
  growth: [
    {
      id: "season-grows",
      rule: 13,
      what: "one of each call, by number of holds and stays",
      sizes: [80, 800, 8_000],
      maxExcess: 0.4,
      setup: season,
    },
  ],
  memory: [
    {
      id: "ended-holds",
      rule: 14,
      what: "each of 50,000 holds that expire or are canceled",
      elements: 50_000,
      maxBytes: 20,
      fill: ({ RoomNights }) => {
        const clock = new VirtualClock();
        const hotel = new RoomNights({ clock, types, holdMs: 50 });
        hotel.confirm((hotel.hold("twin", 1, 3) as Stub.Hold).id);
        for (let i = 0; i < 50_000; i += 1) {
          const arrival = arrivals[i % 100]!;
          const { id } = hotel.hold("twin", arrival, arrival + 2) as Stub.Hold;
          if (i % 2 === 0) hotel.cancel(id);
          clock.advance(1);
        }
        return hotel;
      },
    },
  ],
});

/** Half of the bookings are confirmed. The others are open holds, of which one expires at each visit. */
function season({ RoomNights }: Subject, size: number): () => void {
  const clock = new VirtualClock();
  const hotel = new RoomNights({ clock, types, holdMs: size / 2 });
  const hold = (arrival: number): string =>
    (hotel.hold("twin", arrival, arrival + 3) as Stub.Hold).id;
  for (let i = 0; i < size / 2; i += 1) {
    clock.advance(1);
    hotel.confirm(hold(arrivals[i % 100]!));
    hold(arrivals[i % 100]!);
  }
  return inBatches(arrivals, 50, (arrival) => {
    clock.advance(1);
    hotel.available("twin", arrival, arrival + 7);
    hotel.setNight("twin", arrival, { minStay: 2 });
    const id = hold(arrival);
    hotel.confirm(id);
    hotel.cancel(id);
    hold(arrival);
  });
}
