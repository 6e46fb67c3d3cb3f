/** Scripts for `order-matching`. Each uses only the methods of its level and earlier ones. */
import { arg, call, type Script, scripts, type Step } from "kata/harness";

const [id, earlier, side] = [arg.newId(), arg.earlierId(12), arg.each(["sell", "buy"])];
/** They cross a power of ten, where sorting them as text goes wrong. */
const price = arg.integer(1, 1e9, [100, 99, 101, 98]);
const lots = arg.integer(1, 1e9, [1, 2, 3, 5, 9]);
const order = (weight: number) => [weight, id, side, price, lots] as const;

const story = (...steps: Step[]): Script<object, Step> => ({ setup: {}, steps });
const sell = (name: string, at: number, quantity: number): Step =>
  call("limit", name, "sell", at, quantity);
const buy = (name: string, at: number, quantity: number): Step =>
  call("limit", name, "buy", at, quantity);

/** An ID comes back once its order is filled, and gets a new place. */
const comeback = (name: string): Script<object, Step> =>
  story(sell(name, 5, 1), sell("b", 5, 1), buy("x", 5, 1), sell(name, 5, 1), buy("x", 5, 2));

export const queues = scripts({
  writes: { limit: order(6) },
  reads: { open: [1, earlier] },
  maxSize: 100,
  historySteps: 300,
  stories: [
    comeback("a"),
    story(
      ...Array.from({ length: 300 }, (_, i) => sell(`o${i}`, 6 + ((i * 77) % 300), 1)),
      buy("x", 100, 110),
      buy("y", 1e9, 1e9),
    ),
  ],
});

export const limits = queues.only("limit", "open");

const ODD_IDS = ["__proto__", "constructor", " ", "A", "a", "a ", "1", "01", "x".repeat(300)];
export const oddIds = limits.with({
  stories: [
    ...ODD_IDS.map(comeback),
    story(
      ...ODD_IDS.flatMap((name, i) => [
        sell(name, 5, i + 1),
        ...ODD_IDS.map((it) => call("open", it)),
      ]),
      buy("x", 5, 99),
    ),
  ],
});

const QUEUE = ["a", "b", "c", "d", "e"];
/** Any two orders leave a queue, so that every link between neighbors is used after a change. */
const cancelPairs = QUEUE.flatMap((one) =>
  QUEUE.map((other) =>
    story(
      ...QUEUE.map((name) => sell(name, 100, 2)),
      call("cancel", one),
      call("cancel", other),
      sell("f", 100, 2),
      buy("x", 100, 20),
    ),
  ),
);

export const cancels = queues.with({
  writes: { cancel: [2, earlier] },
  // The first, middle or last order of a queue is canceled, and its ID comes back at the end.
  stories: ["a", "b", "c"]
    .map((canceled) =>
      story(
        ...["a", "b", "c"].map((name) => sell(name, 100, 2)),
        call("cancel", canceled),
        sell("d", 100, 2),
        sell(canceled, 100, 3),
        buy("x", 100, 20),
      ),
    )
    .concat(cancelPairs),
});

const DATA = { best: [2], depth: [2, side, arg.integer(0, 1e9, [9, 1, 2])] } as const;

export const marketData = cancels.with({
  reads: DATA,
  stories: [
    // Totals beyond 32 bits, which fall back to a single lot.
    story(
      ...["a", "b", "c", "d", "e"].map((name) => buy(name, 7, 1e9)),
      buy("f", 7, 1),
      call("best"),
      ...["b", "e", "a", "d", "c"].map((name) => call("cancel", name)),
      call("depth", "buy", 1),
    ),
    // A deep book at the highest prices, whose inner levels come and go.
    ...[sell, buy].map((place) =>
      story(
        ...Array.from({ length: 140 }, (_, i) => place(`o${i}`, 1e9 - 2 * ((i * 33) % 140), 1)),
        ...[1, 2, 3, 0].flatMap((i) => [
          call("cancel", `o${i}`),
          place(`o${i}`, 1e9 - 21 - 2 * i, 2),
          call("depth", place === sell ? "sell" : "buy", 140),
          call("best"),
        ]),
      ),
    ),
  ],
});

export const changedLevels = marketData.with({
  stories: [
    story(
      sell("a", 5, 2),
      call("best"),
      buy("x", 5, 1),
      call("depth", "sell", 1),
      sell("b", 5, 2),
      call("best"),
    ),
  ],
});

export const kills = marketData.with({
  writes: { fillOrKill: order(5) },
  stories: [
    // There is enough, but only beyond the first order's limit.
    story(
      sell("a", 100, 3),
      sell("b", 101, 5),
      call("fillOrKill", "x", "buy", 100, 8),
      call("fillOrKill", "x", "buy", 101, 8),
    ),
    // The same order comes again after each kind of change to the book.
    story(
      sell("a", 100, 3),
      ...[
        [],
        [sell("b", 100, 3)],
        [],
        [sell("c", 99, 4)],
        [sell("d", 100, 1), buy("y", 100, 1)],
        [sell("e", 100, 1), call("cancel", "c")],
        [sell("f", 98, 3)],
      ].flatMap((changes) => [...changes, call("fillOrKill", "x", "buy", 100, 5)]),
    ),
    // More than 32 bits are on offer, and an order that needs each of 140 prices.
    story(
      ...QUEUE.map((name) => sell(name, 5, 1e9)),
      ...QUEUE.map(() => call("fillOrKill", "x", "buy", 5, 1e9)),
    ),
    story(...QUEUE.flatMap((name) => [sell(name, 5, 1e9), call("fillOrKill", "x", "buy", 5, 7)])),
    story(
      ...Array.from({ length: 140 }, (_, i) => buy(`o${i}`, i + 1, 1)),
      ...[141, 140].map((quantity) => call("fillOrKill", "x", "sell", 1, quantity)),
    ),
  ],
});

export const mixed = scripts({
  writes: {
    limit: order(6),
    cancel: [1, earlier],
    market: [1, id, side, lots],
    immediateOrCancel: order(1),
    fillOrKill: order(1),
  },
  reads: { open: [1, earlier], ...DATA },
  maxSize: 100,
  historySteps: 300,
  // A market order reaches the worst price that there can be.
  stories: [
    story(sell("a", 1e9, 1), sell("b", 1, 1), call("market", "x", "buy", 3)),
    story(buy("a", 1, 1), buy("b", 1e9, 1), call("market", "x", "sell", 3)),
  ],
});
