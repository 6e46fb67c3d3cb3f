/** Scripts of calls for `room-nights`. */
import fc from "fast-check";
import { arg, awkward, callAt, scripts } from "kata/harness";
import type { NightRule, RoomType } from "../../../katas/case-studies/room-nights/stub.ts";
import { DAY_MS, days, FIRST, LATEST, PREVIOUS, type Setup } from "./player.ts";

const twins = (rooms: number, overbookPercent?: number): RoomType[] => [
  { name: "twin", rooms, ...(overbookPercent !== undefined && { overbookPercent }) },
  { name: "suite", rooms: 1 },
];

const type = ["twin", "twin", "twin", "suite", "twin"];
const stay = [days(1, 3), days(0, 1), days(0, 2), days(1, 2), days(2, 4), days(3, 4), days(0, 4)];
const night = [days(1), days(0), days(2), days(3)];
const which = [LATEST, LATEST, PREVIOUS, FIRST];
const STOCKS: NightRule[] = [{ rooms: 1 }, { rooms: 0 }, { rooms: 7 }, { rooms: 100 }, {}];
const RESTRICTIONS: NightRule[] = [
  { closedToArrival: true },
  { minStay: 2 },
  { minStay: 3, closedToArrival: true },
  { minStay: 3, rooms: 0 },
  { minStay: 1, closedToArrival: false },
  {},
];
const anyRule = fc.record(
  {
    rooms: awkward.count(0, 10_000),
    minStay: fc.integer({ min: 1, max: 5 }),
    closedToArrival: fc.boolean(),
  },
  { requiredKeys: [], noNullPrototype: true },
);
const TYPES = ["king", "kingsize", "single"];
const LAST_DAY_MS = 1e7 * DAY_MS;

export const mixed = scripts<Setup>({
  setup: {
    types: arg.oneOf([twins(2), twins(3, 50), twins(4, 0), twins(10_000, 100)], [twins(0, 100)]),
    holdMs: arg.integer(1, 1e12, [10, 600_000]),
    overbookDays: arg.optional(arg.integer(0, 10_000, [2, 1])),
  },
  writes: {
    hold: [6, type, stay, arg.optional(arg.integer(1, 1e6, [1, 2]))],
    confirm: [2, which],
    cancel: [2, which],
    setNight: [2, type, night, arg.wide<NightRule>([...STOCKS, ...RESTRICTIONS], anyRule)],
  },
  reads: { available: [3, type, stay] },
  gapsMs: [0, 0, 0, 0, 1, 4, 10],
  historySteps: 600,
  maxSize: 300,
  stories: [
    {
      // 300 stays and rules at once, then the ends of every range.
      setup: { types: twins(2, 100), holdMs: 1e12, overbookDays: 10_000 },
      steps: [
        ...Array.from({ length: 300 }, (_, i) => [
          callAt(i, "setNight", "twin", days(i), { rooms: 3 }),
          callAt(i, "hold", "twin", days(i, i + 1)),
        ]).flat(),
        callAt(300, "confirm", FIRST),
        ...[0, 299, 9_999, 10_000].map((n) => callAt(300, "available", "twin", days(n, n + 1))),
        callAt(LAST_DAY_MS, "cancel", FIRST),
        callAt(LAST_DAY_MS, "setNight", "twin", days(0), { rooms: 10_000, minStay: 1_000 }),
        ...[999, 1_000].map((n) => callAt(LAST_DAY_MS, "hold", "twin", days(0, n))),
        callAt(LAST_DAY_MS, "available", "twin", days(0, 1_000)),
      ],
    },
    {
      // Each type has its own rooms and overbooking, up to the last night of the longest stay.
      setup: {
        types: TYPES.map((name, i) => ({ name, rooms: 7 + i, overbookPercent: 17 * i })),
        holdMs: 10,
      },
      steps: TYPES.flatMap((name) => [
        callAt(0, "hold", name, days(999, 1_001), 2),
        callAt(0, "hold", name, days(0, 1_000)),
        callAt(0, "available", name, days(999, 1_000)),
        callAt(0, "cancel", LATEST),
        callAt(0, "available", name, days(0, 1_000)),
      ]),
    },
  ],
});

const plain = mixed.with({ setup: { types: [twins(2), twins(3)], holdMs: [10] } });

export const races = plain.only("hold", "confirm", "cancel", "available");

export const overlaps = plain
  .only("hold", "available")
  .with({ setup: { types: [twins(3), twins(8)] }, gapsMs: [0] });

export const deadlines = races.with({
  gapsMs: [0, 1, 9, 10],
  // Each call is the first to run just before a deadline, or at it.
  stories: ["confirm", "cancel"].flatMap((method) =>
    [9, 10].map((atMs) => ({
      setup: { types: twins(1), holdMs: 10 },
      steps: [
        callAt(0, "hold", "twin", days(0, 1)),
        callAt(atMs, method, LATEST),
        callAt(20, "available", "twin", days(0, 1)),
      ],
    })),
  ),
});

/** In floating point, 100 × 0.29 and 50 × 0.58 are just below 29, and 100 × 1.15 is just below 115. */
const OVERBOOKED = [twins(10, 25), twins(3, 50), twins(100, 29), twins(50, 58), twins(100, 15)];
const overDays = mixed.with({
  setup: { holdMs: [3 * DAY_MS] },
  gapsMs: [0, 0, 0, 0, 0, 1, DAY_MS - 1],
});

export const limits = overDays.with({
  setup: {
    types: arg.wide(
      OVERBOOKED,
      awkward.share(10_000).map(({ total, percent }) => twins(total, percent)),
    ),
  },
  writes: { setNight: [3, type, night, STOCKS] },
  // The stay begins too soon to overbook, and its fuller night is far enough away until midnight.
  stories: OVERBOOKED.map((types) => ({
    setup: { types, holdMs: 3 * DAY_MS, overbookDays: 3 },
    steps: [
      callAt(0, "hold", "twin", days(3, 4), 3),
      ...[days(2, 4), days(3, 4)].map((it) => callAt(DAY_MS - 1, "available", "twin", it)),
      callAt(DAY_MS, "available", "twin", days(2, 3)),
    ],
  })),
});

export const restrictions = overDays.only("hold", "setNight", "confirm", "available").with({
  writes: { setNight: [5, type, night, RESTRICTIONS] },
  stories: [
    {
      // An arrival is open until midnight, and then closed before it is too short.
      setup: { types: twins(2), holdMs: 10 },
      steps: [
        callAt(0, "setNight", "twin", days(0), { minStay: 2 }),
        callAt(DAY_MS - 1, "hold", "twin", days(0, 2)),
        callAt(DAY_MS, "hold", "twin", days(-1, 0)),
        callAt(DAY_MS, "available", "twin", days(-1, 2)),
      ],
    },
  ],
});

/** Every hold succeeds, so the clock may step back after each. */
export const backward = mixed.only("hold").with({
  setup: { types: [twins(100)] },
  writes: { hold: [1, ["twin"], stay] },
  gapsMs: [4, -8],
  stories: [
    {
      setup: { types: twins(2), holdMs: 10 },
      steps: [DAY_MS, DAY_MS - 1].map((atMs) => callAt(atMs, "hold", "twin", days(0, 1))),
    },
  ],
});

/** "a" in night 11 reads like "a1" in night 1, when they are written together. */
const NAMES = ["a", "a1", "1a", "A", "__proto__", "constructor"];
export const oddNames = mixed.only("hold").with({
  setup: { types: [NAMES.map((name) => ({ name, rooms: 1 }))] },
  writes: { hold: [1, NAMES, [days(1, 2), days(11, 12)]] },
});
