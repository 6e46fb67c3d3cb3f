/** Properties of `order-matching`, level by level. Rule numbers refer to its README.md. */
import { type Call, call, defineSpec, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/order-matching/stub.ts";
import { deepBookCases, sweepCases, wideKillCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { balance, prices } from "./laws.ts";
import { NaiveBook } from "./model.ts";
import { openBook } from "./open-book.ts";

type Method = keyof Stub.OrderBook;

defineSpec<typeof Stub>("order-matching", ({ OrderBook }, check) => {
  const subject = system({ OrderBook }, (it) => openBook(it));
  const likeNaive = subject.against({ OrderBook: NaiveBook });

  check.referee(
    "balance",
    {
      claim: "every lot is traded or open, and every bid is below every ask",
      rule: [2, 3, 4],
      points: 12,
      runs: 20,
      cases: sweepCases({ OrderBook }),
    },
    inputs.limits,
    subject.refereedBy(balance),
  );

  check.referee(
    "prices",
    {
      claim: "a trade has the maker's price, within the taker's limit",
      rule: [2, 3],
      points: 8,
      runs: 20,
    },
    inputs.limits,
    subject.refereedBy(prices),
  );

  check.model(
    "priority",
    {
      claim: "the best price trades first, then the oldest order",
      rule: [1, 3, 5],
      points: 17,
      runs: 40,
      swarmRuns: 50,
    },
    inputs.queues,
    likeNaive,
  );

  check.model(
    "hostile-ids",
    { claim: "any string that is not empty is an ID", rule: 6, points: 1, runs: 5, polish: true },
    inputs.oddIds,
    likeNaive,
  );

  const oneAsk = {
    given: () => {
      const book = new OrderBook();
      book.limit("a", "sell", 100, 5);
      return book;
    },
    unchanged: (book: Stub.OrderBook) => [book.open("a"), book.open("x")],
  };
  const badOrders = (method: Method): Call<Method>[] => [
    ...notIntegersIn(1, 1e9).map((price) => call(method, "x", "buy", price, 2)),
    ...notIntegersIn(1, 1e9).map((quantity) => call(method, "x", "buy", 100, quantity)),
    call(method, "", "buy", 100, 2),
    call(method, "a", "buy", 100, 5),
    call(method, "a", "sell", 101, 2),
  ];

  check.refuses(
    "bad-input",
    { claim: "a bad order is a RangeError and changes nothing", rule: 6, points: 2, polish: true },
    { ...oneAsk, RangeError: badOrders("limit") },
  );

  check.model(
    "cancel",
    {
      claim: "a canceled order is gone, and all others keep their places",
      rule: [1, 5, 8],
      runs: 40,
      points: 15,
    },
    inputs.cancels,
    likeNaive,
  );

  check.model(
    "market-data",
    {
      claim: "best and depth add up the open orders at each price",
      rule: 10,
      points: 15,
      runs: 30,
      cases: deepBookCases({ OrderBook }),
    },
    inputs.marketData,
    likeNaive,
  );

  check.model(
    "results-stay",
    { claim: "later calls do not change a result", rule: 16, points: 2, runs: 5, polish: true },
    inputs.changedLevels,
    system({ OrderBook }, (it) => openBook(it, true)).against({ OrderBook: NaiveBook }),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only its own calls change a book", rule: [6, 16], points: 2, polish: true, runs: 5 },
    inputs.marketData,
    subject,
  );

  check.refuses(
    "bad-count",
    { claim: "a bad count is a RangeError", rule: 16, points: 1, polish: true },
    { ...oneAsk, RangeError: notIntegersIn(0, 1e9).map((count) => call("depth", "buy", count)) },
  );

  check.model(
    "all-or-nothing",
    {
      claim: "fillOrKill trades in full or leaves the book as it was",
      rule: 13,
      points: 10,
      runs: 40,
      cases: wideKillCases({ OrderBook }),
    },
    inputs.kills,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every kind of order matches a plain list of orders",
      rule: [12, 13],
      points: 13,
      runs: 40,
      swarmRuns: 80,
    },
    inputs.mixed,
    likeNaive,
  );

  check.refuses(
    "bad-orders",
    { claim: "every kind of order is checked before it trades", rule: 14, points: 2, polish: true },
    {
      ...oneAsk,
      RangeError: [
        ...badOrders("immediateOrCancel"),
        ...badOrders("fillOrKill"),
        ...notIntegersIn(1, 1e9).map((quantity) => call("market", "x", "buy", quantity)),
        call("market", "", "buy", 2),
        call("market", "a", "sell", 2),
      ],
    },
  );
});
