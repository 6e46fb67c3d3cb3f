/** Worked cases for `room-nights`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/room-nights/stub.ts";

export function expiryCases({ RoomNights }: Pick<typeof Stub, "RoomNights">): WorkedCases {
  return {
    "12,000 holds fill a night and end at once, except the first, which is confirmed": () => {
      const clock = new VirtualClock();
      const hotel = new RoomNights({
        clock,
        types: [{ name: "twin", rooms: 10_000, overbookPercent: 20 }],
        holdMs: 10,
      });
      const [first] = Array.from(upTo(12_000), () => hotel.hold("twin", 1, 2));
      equal(hotel.hold("twin", 1, 2), "full", "one more hold");
      equal(hotel.confirm((first as Stub.Hold).id), true, "confirming the first");
      clock.set(10);
      equal(hotel.available("twin", 1, 2), 11_999, "available rooms at the deadline");
    },
  };
}
