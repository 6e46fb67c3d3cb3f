/** Scripts of calls for `seat-holds`. */
import fc from "fast-check";
import { arg, awkward, callAt, scripts } from "kata/harness";
import type { Seat } from "../../../katas/case-studies/seat-holds/stub.ts";
import { FIRST, LATEST, PREVIOUS, type Setup } from "./player.ts";

const at = (row: number, seat: number): Seat => ({ row, seat });
const times = <Item>(length: number, make: (i: number) => Item): Item[] =>
  Array.from({ length }, (_, i) => make(i));

/** Every map has these seats. */
const [A, B, C, D] = [at(0, 0), at(0, 1), at(0, 2), at(1, 1)];
const buyer = arg.wide(["ana", "ben"], awkward.key());
const order = arg.wide(["o1", "o2", "o3"], awkward.key());
const which = [LATEST, LATEST, PREVIOUS, FIRST];
const LATE_MS = 1e15 - 2_000;

export const mixed = scripts<Setup>({
  setup: {
    rows: [
      [3, 2],
      [4, 2, 3],
      [12, 2],
    ],
    holdMs: arg.integer(1, 1e12, [10, 600_000]),
    maxPerBuyer: arg.optional(arg.integer(1, 1e6, [1, 2, 3])),
  },
  writes: {
    hold: [6, buyer, [[A], [B], [D], [B, A], [D, C], [C, A, D]]],
    confirm: [3, which, order],
    release: [2, which],
    holdTogether: [2, buyer, arg.integer(1, 1e6, [1, 2, 3])],
  },
  reads: { state: [2, [A, B, C, D]], counts: [1] },
  gapsMs: [0, 0, 0, 0, 1, 4, 10],
  // The sweep would ask for one seat again and again. The stories fill a map instead.
  maxSize: 2,
  historySteps: 240,
  stories: [
    {
      // 300 holds at once, in the longest row and at the end of the clock's range.
      setup: { rows: [1, 10_000], holdMs: 1_000, maxPerBuyer: 1 },
      steps: [
        ...times(300, (i) => callAt(LATE_MS + i, "hold", `buyer-${i}`, [at(1, 9_999 - i)])),
        ...[FIRST, LATEST].map((it) => callAt(LATE_MS + 999, "confirm", it, `o${it.at + 2}`)),
        callAt(1e15, "confirm", FIRST, "o2"),
        callAt(1e15, "counts"),
      ],
    },
    {
      // Seats that read the same when row and number are written together.
      setup: { rows: times(13, () => 12), holdMs: 10 },
      steps: [
        callAt(0, "hold", "ana", [at(11, 1), at(1, 11), at(2, 0), at(1, 2)]),
        callAt(0, "holdTogether", "ben", 12),
        callAt(0, "confirm", LATEST, "o1"),
        callAt(10, "counts"),
      ],
    },
    {
      // Both ends of many rows, listed backwards, and a payment that is repeated years later.
      setup: { rows: [10_000, ...times(300, () => 2)], holdMs: 10 },
      steps: [
        callAt(0, "hold", "ana", [...times(300, (i) => at(300 - i, i % 2)), at(0, 9_999), A]),
        ...[0, 1e13].map((ms) => callAt(ms, "confirm", FIRST, "o1")),
        callAt(1e13, "holdTogether", "ben", 1),
        callAt(1e13, "confirm", LATEST, "o1"),
      ],
    },
  ],
});

const holdA = callAt(0, "hold", "ana", [A]);
const TINY = { rows: [1], holdMs: 10, maxPerBuyer: 1 };

export const races = mixed.with({
  setup: { holdMs: [10] },
  writes: { hold: [8, buyer, [[A], [B, A]]], holdTogether: [0] },
  // The first buyer comes back when the seat is held by the next, or sold.
  stories: [[], [callAt(10, "confirm", LATEST, "o2")]].flatMap((sale) =>
    [callAt(11, "release", FIRST), callAt(11, "confirm", FIRST, "o1")].map((late) => ({
      setup: TINY,
      steps: [
        holdA,
        callAt(10, "hold", "ben", [A]),
        ...sale,
        late,
        callAt(11, "counts"),
        callAt(20, "counts"),
      ],
    })),
  ),
});

export const deadlines = mixed.with({
  setup: { holdMs: [10] },
  gapsMs: [0, 1, 9, 10],
  // Each call is the first to run just before a deadline, or at it.
  stories: [9, 10].flatMap((ms) =>
    [
      callAt(ms, "hold", "ana", [B]),
      callAt(ms, "holdTogether", "ben", 2),
      callAt(ms, "confirm", LATEST, "o1"),
      callAt(ms, "release", LATEST),
      callAt(ms, "state", A),
      callAt(ms, "counts"),
    ].map((step) => ({ setup: { ...TINY, rows: [2] }, steps: [holdA, step] })),
  ),
});

export const payments = mixed.with({
  setup: { rows: [[12, 2]] },
  writes: { confirm: [10, which, order] },
});

export const groups = mixed.only("hold", "holdTogether", "release").with({
  setup: {
    rows: arg.wide(
      [
        [5, 3],
        [3, 3, 3],
        [12, 2],
        [3, 7, 4, 7],
      ],
      fc.array(fc.integer({ min: 3, max: 40 }), { minLength: 2, maxLength: 6 }),
    ),
    maxPerBuyer: arg.optional([5]),
  },
  writes: { holdTogether: [12, buyer, [1, 2, 3, 4]] },
  // Large groups add up to a large limit.
  stories: [
    {
      setup: { rows: [700, 300], holdMs: 10, maxPerBuyer: 600 },
      steps: [300, 301, 300, 1].map((count) => callAt(0, "holdTogether", "ana", count)),
    },
  ],
});

/** Every hold succeeds, so the clock may step back after each. */
export const backward = mixed.only("holdTogether").with({
  setup: { rows: [[30]], maxPerBuyer: [30] },
  writes: { holdTogether: [1, buyer, [1]] },
  gapsMs: [4, -8],
});

const NAMES = ["constructor", "__proto__", "a", "A", " ", "a ", "x".repeat(300)];
export const oddNames = payments.only("holdTogether", "confirm").with({
  writes: { holdTogether: [1, NAMES, [1]], confirm: [1, which, NAMES] },
  stories: [
    {
      setup: { rows: [12], holdMs: 10, maxPerBuyer: 1 },
      steps: NAMES.flatMap((name) => [
        callAt(0, "holdTogether", name, 1),
        callAt(0, "confirm", LATEST, name),
      ]),
    },
  ],
});
