/** Scripts of calls for `trending-topics`. */
import fc from "fast-check";
import { arg, awkward, callAt, neighbors, type Scripts, scripts } from "kata/harness";
import type { TrendingOptions } from "../../../katas/case-studies/trending-topics/stub.ts";
import { topicOf } from "./model.ts";

export type Setup = Omit<TrendingOptions, "clock">;

export const USUAL: Setup = { windowMs: 30, refreshMs: 10, k: 9, minCount: 1 };
const topic = arg.key();
const names = Array.from({ length: 600 }, (_, i) => `t${i}`);

export const mixed = scripts<Setup>({
  setup: {
    windowMs: arg.oneOf([20, 10, 30, 14, 60], [3_600, 6e9]),
    refreshMs: arg.oneOf([10, 1, 7, 10], [3e9]),
    k: arg.integer(1, 1_000_000, [3, 1, 2]),
    minCount: arg.wide([1, 2, 3, 1], awkward.count(1, 12)),
  },
  where: ({ windowMs, refreshMs }) => windowMs % refreshMs === 0 && windowMs / refreshMs <= 3_600,
  writes: { record: [6, topic, arg.optional(arg.integer(1, 2 ** 40, [1, 2, 3]))] },
  reads: { top: [2], countOf: [2, topic] },
  gapsMs: [0, 0, 0, 1, 4, 9, 10],
  maxSteps: 40,
  historySteps: 400,
  // The sweep's crowd would stay in the running slot. `many-topics` takes its place.
  maxSize: 300,
  stories: [
    {
      // Many topics in one slot, then one mention in each of many slots.
      setup: { ...USUAL, windowMs: 7_000, k: 500 },
      steps: [
        ...names.map((name, i) => callAt(0, "record", name, 1 + ((i * 5) % 17))),
        ...names.map((name, i) => callAt(10 * (i + 1), "record", name)),
        ...[6_010, 7_010, 7_020].map((atMs) => callAt(atMs, "top")),
      ],
    },
    // Counts whose sum is just below 2^53, and a `minCount` that only the sum reaches.
    ...[1, 2 ** 52 + 2].map((minCount) => ({
      setup: { ...USUAL, minCount },
      steps: [
        callAt(0, "record", "a", 2 ** 52 + 1),
        callAt(0, "record", "b", 2 ** 52),
        callAt(10, "record", "a", 2 ** 52 - 2),
        ...[10, 20, 40, 50].map((atMs) => callAt(atMs, "top")),
      ],
    })),
  ],
});

function over(topics: string[]): Scripts<Setup> {
  const any = arg.key(topics, []);
  return mixed.with({
    setup: { windowMs: [30, 10, 60], refreshMs: [10], k: [9, 2], minCount: [1] },
    writes: { record: [6, any] },
    reads: { countOf: [2, any] },
  });
}

export const borders = over(["a"])
  .only("record", "countOf")
  .with({
    gapsMs: [0, 1, 9, 10],
    // Both sides of each border, for slots that floating point divides badly, and at a real date.
    stories: [3, 49, 103, 60_000].flatMap((refreshMs) =>
      [0, 1e10].map((first) => ({
        setup: { ...USUAL, refreshMs, windowMs: 2 * refreshMs },
        steps: [1, 2, 3, 4]
          .flatMap((slot) => [-1, 0].map((ms) => (first + slot) * refreshMs + ms))
          .flatMap((atMs) => [callAt(atMs, "record", "a"), callAt(atMs, "countOf", "a")]),
      })),
    ),
  });

/** Neither alphabetical nor numeric order agrees with `<` here. */
export const tied = over(["a", "b", "z", "é", "10", "9"])
  .only("record", "top")
  .with({
    // Equal counts that leave no room for `previous` in the same number.
    stories: [1e9, 2 ** 52].flatMap((count) =>
      [2, count - 1].map((previous) => ({
        setup: USUAL,
        steps: [
          callAt(0, "record", "a", previous),
          callAt(0, "record", "b", previous - 1),
          callAt(10, "record", "a", count - previous),
          callAt(10, "record", "b", count - previous + 1),
          callAt(20, "top"),
        ],
      })),
    ),
  });

export const spelled = over([
  "a",
  "#A",
  " ａ ",
  "##a",
  "é",
  "E\u0301",
  "e",
  "null",
  "",
  " # ",
]).with({
  stories: [
    // One topic is a spelling of another.
    ["##a", "#a", "a"],
    // The order of the steps matters, and so does lowercasing the topic as a whole.
    ["𝐀", "a", "J\u030c", "ǰ"],
    ["ΟΔΟΣ", "οδος", "οδοσ"],
  ].map((spellings) => ({
    setup: USUAL,
    steps: [0, 10, 20].flatMap((atMs) =>
      spellings.flatMap((raw, i) => [
        callAt(atMs, "record", raw, 4 ** i),
        callAt(atMs, "countOf", raw),
      ]),
    ),
  })),
});

export const oddTopics = over([
  "__proto__",
  "__PROTO__",
  "constructor",
  "\u0000",
  "\ud800",
  "😀",
  "\ufffd",
]);

export const pauses = mixed.only("record", "top").with({
  setup: { windowMs: [20, 10, 30, 50], refreshMs: [10] },
  writes: { record: [4, ["a", "b"]] },
  gapsMs: [0, 0, 0, 10, 10, 10, 20, 20, 30, 40, 60, 1e13],
  // Asks only in the window's last slot, or one or two after it, when a ring has turned once.
  stories: [36_000, 36_010, 36_020].map((atMs) => ({
    setup: { ...USUAL, windowMs: 36_000 },
    steps: [...[0, 10, 20].map((ms) => callAt(ms, "record", "a")), callAt(atMs, "top")],
  })),
});

/** The clock steps back only at a `record`, since the one before it must have read the clock. */
export const backward = fc.array(fc.nat(60), { maxLength: 8 }).map((times) => ({
  setup: USUAL,
  steps: [
    ...times.flatMap((ms) => [callAt(ms, "record", "a"), callAt(ms, "top")]),
    callAt(70, "top"),
  ],
}));

/** Each spelling with its topic, worked out by hand. */
export const SPELLINGS: [raw: string, topic: string | null][] = [
  ["#Cats", "cats"],
  [" #\t Big \r\n cats\u2028", "big cats"],
  ["a\u00a0b\u3000c  d", "a b c d"],
  ["＃Ａ𝐀ﬁ²ｶ", "aafi2カ"],
  ["E\u0301Дẞ_😀", "éдß_😀"],
  ["C＃", "c#"],
  ["##", "#"],
  ["# # a", "# a"],
  ...["", " ", "#", " #\t", "＃"].map((raw): [string, null] => [raw, null]),
  ["E=mc²", "e=mc2"],
  ["\u00b4a", "\u0301a"],
  ["ΟΔΟΣ ΣΑΣ", "οδος σας"],
  ["J\u030c", "j\u030c"],
  ["@a", "@a"],
];

/** White space that NFKC leaves alone, and three characters that only look like it. */
const RARE_BLANKS = Array.from("\v\f\u1680\u2028\u2029\ufeff\u0085\u180e\u200b");

/** Small edits of a spelling, each with the model's topic. */
export const NEAR_SPELLINGS: typeof SPELLINGS = [
  ...neighbors("#Big cats"),
  ...RARE_BLANKS.map((blank) => ["", "#", "a", "b", ""].join(blank)),
].map((raw) => [raw, topicOf(raw)]);

export const LONG_SPELLINGS: typeof SPELLINGS = [
  [` # ${"X".repeat(100)} `, "x".repeat(100)],
  ["x".repeat(101), null],
  ["😀".repeat(100), "😀".repeat(100)],
  ["😀".repeat(101), null],
  ["e\u0301".repeat(100), "é".repeat(100)],
  ["ﬁ".repeat(51), null],
  ["İ".repeat(51), null],
  [`a${" ".repeat(5_000)}b`, "a b"],
];
