/** Worked cases for `order-matching`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/order-matching/stub.ts";

export function sweepCases({ OrderBook }: Pick<typeof Stub, "OrderBook">): WorkedCases {
  return {
    "one bid for 12,001 lots meets 12,000 asks of one lot, at 6,000 rising prices": () => {
      const book = new OrderBook();
      for (const i of upTo(12_000)) book.limit(`o${i}`, "sell", 1 + (i >> 1), 1);
      const { trades, filled, resting } = book.limit("x", "buy", 6_000, 12_001);
      equal([trades.length, filled, resting], [12_000, 12_000, 1], "trades, filled and resting");
    },
  };
}
