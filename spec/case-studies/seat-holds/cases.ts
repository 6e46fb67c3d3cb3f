/** Worked cases for `seat-holds`: sizes and values that its generators do not reach. */
import { equal, neighbors, stringify, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/seat-holds/stub.ts";

export function expiryCases({ SeatMap }: Pick<typeof Stub, "SeatMap">): WorkedCases {
  return {
    "of 12,000 holds, 1,100 are sold and the others end at once; the last is confirmed too late":
      () => {
        const clock = new VirtualClock();
        const map = new SeatMap({ clock, rows: [6_000, 6_000], holdMs: 10, maxPerBuyer: 1 });
        const ids = Array.from(
          upTo(12_000),
          (i) => map.hold(`b${i}`, [{ row: i % 2, seat: i >> 1 }])?.id ?? "refused",
        );
        for (const i of upTo(1_100)) map.confirm(ids[i]!, `o${i}`);
        equal(map.confirm(ids.at(-1)!, "o0"), null, "the first order, for another hold");
        clock.set(10);
        equal(map.confirm(ids.at(-1)!, "late"), null, "the late payment");
        const { free, held, sold } = map.counts();
        equal([free, held, sold], [10_900, 0, 1_100], "free, held and sold seats");
        equal(
          map.confirm(ids[0]!, "o0")?.soldAtMs,
          0,
          "soldAtMs, when the first payment is repeated",
        );
        equal(map.holdTogether("b0", 1), null, "a seat beyond the first buyer's limit");
      },
  };
}

export function stadiumCases({ SeatMap }: Pick<typeof Stub, "SeatMap">): WorkedCases {
  return {
    "in 7 rows of 10,000 seats, one seat of row 0 is held, and a group buys 10,000": () => {
      const clock = new VirtualClock();
      const map = new SeatMap({ clock, rows: Array<number>(7).fill(10_000), holdMs: 10 });
      map.hold("ana", [{ row: 0, seat: 0 }]);
      const hold = map.holdTogether("ben", 10_000);
      const sale = map.confirm(hold?.id ?? "refused", "o1");
      for (const [name, seats] of [
        ["hold", hold?.seats],
        ["sale", sale?.seats],
      ] as const) {
        equal(seats?.length, 10_000, `seats in the ${name}`);
        const isRowOne = seats?.every(({ row, seat }, i) => row === 1 && seat === i);
        equal(isRowOne, true, `whether the ${name} lists row 1 in order`);
      }
      clock.set(10);
      const { free, held, sold } = map.counts();
      equal([free, held, sold], [60_000, 0, 10_000], "free, held and sold seats at 10 ms");
    },
  };
}

export function selloutCases({ SeatMap }: Pick<typeof Stub, "SeatMap">): WorkedCases {
  return {
    "one buyer without a limit holds 12,000 seats one by one, and pays for each at once": () => {
      const map = new SeatMap({ clock: new VirtualClock(), rows: [6_000, 6_000], holdMs: 10 });
      const ids = Array.from(upTo(12_000), (i) => {
        const id = map.hold("ana", [{ row: i % 2, seat: i >> 1 }])?.id ?? "refused";
        map.confirm(id, `o${i}`);
        return id;
      });
      equal(map.counts().sold, 12_000, "sold seats");
      equal(new Set(ids).size, 12_000, "different hold IDs");
      equal(
        map.confirm(ids[0]!, "o0")?.orderId,
        "o0",
        "the order ID, when the first payment is repeated",
      );
    },
  };
}

export function lookalikeCases({ SeatMap }: Pick<typeof Stub, "SeatMap">): WorkedCases {
  return {
    "an ID that differs a little from the only hold's ID is unknown": () => {
      const map = new SeatMap({ clock: new VirtualClock(), rows: [1], holdMs: 10 });
      const id = map.holdTogether("ana", 1)?.id ?? "refused";
      for (const other of neighbors(id).filter((it) => it.trim() !== "")) {
        equal(map.release(other), false, `release(${stringify(other)})`);
        equal(map.confirm(other, "o1"), null, `confirm(${stringify(other)}, "o1")`);
      }
    },
  };
}
