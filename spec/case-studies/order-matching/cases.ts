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

export function deepBookCases({ OrderBook }: Pick<typeof Stub, "OrderBook">): WorkedCases {
  return {
    "66,000 asks of one lot wait at 1, and one at each price from 2 to 6,000; a bid takes the oldest":
      () => {
        const book = new OrderBook();
        for (const i of upTo(66_000)) book.limit(`o${i}`, "sell", 1, 1);
        for (const i of upTo(5_999)) book.limit(`p${i}`, "sell", 2 + i, 1);
        equal(book.limit("x", "buy", 1, 1).trades[0]?.maker, "o0", "the maker");
        equal(book.cancel("o65600"), 1, 'cancel("o65600")');
        const { ask } = book.best();
        equal(
          [ask?.quantity, ask?.orders],
          [65_998, 65_998],
          "quantity and orders of the best ask",
        );
        equal(book.depth("sell", 1e9).length, 6_000, "the number of prices in depth");
      },
  };
}

export function wideKillCases({ OrderBook }: Pick<typeof Stub, "OrderBook">): WorkedCases {
  return {
    "one lot is on offer at each of 2,100 prices": () => {
      const book = new OrderBook();
      for (const i of upTo(2_100)) book.limit(`o${i}`, "sell", 1 + i, 1);
      equal(book.fillOrKill("x", "buy", 1e9, 2_101).filled, 0, "filled, of 2,101 lots");
      equal(book.fillOrKill("x", "buy", 1e9, 2_100).filled, 2_100, "filled, of 2,100 lots");
    },
  };
}
