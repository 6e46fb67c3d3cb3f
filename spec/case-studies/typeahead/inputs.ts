/** Scripts of calls for `typeahead`. */
import {
  arg,
  awkward,
  call,
  FRAGILE_TEXT,
  neighbors,
  type Script,
  type Scripts,
  scripts,
  type Step,
  verbatim,
} from "kata/harness";
import { naiveFold } from "./model.ts";

export interface Setup {
  readonly maxK: number | undefined;
}

/** Stands for the largest `k` that the setup allows. */
export const MAX_K = verbatim("maxK");

const k = [MAX_K, 0, 1, 2, MAX_K];
const text = arg.key(
  ["a", "ab", "aa", "aba", "b", "ba", "bb", "c"],
  ["10", "9", "0", "é", "😀", "x".repeat(200)],
);
const prefix = arg.wide(["", "a", "b", "ab", "ac", "d", "abab", ""], awkward.key());
const delta = arg.optional(
  arg.oneOf([2, 3, 5, -1, -2], [0, 2 ** 31, 2 ** 32, 2 ** 40, -(2 ** 40)]),
);

const siblings = Array.from({ length: 300 }, (_, i) => String.fromCodePoint(0x4e00 + i));

export const mixed = scripts<Setup>({
  setup: {
    maxK: arg.wide<number | undefined>(
      arg.oneOf([2, 3, 10, 50], [undefined]),
      awkward.count(2, 50),
    ),
  },
  writes: { record: [10, text, delta], remove: [2, text] },
  reads: { suggest: [6, prefix, k], weightOf: [1, text], size: 1 },
  historySteps: 400,
  maxSize: 300,
  stories: [
    {
      // 300 texts that differ in their first character, then the best fall to the bottom.
      setup: { maxK: 50 },
      steps: [
        ...siblings.map((it, i) => call("record", it, 300 - i)),
        call("suggest", "", 50),
        ...siblings.slice(0, 120).map((it, i) => call("record", it, i - 299)),
        call("suggest", "", 50),
      ],
    },
    {
      setup: { maxK: undefined },
      steps: [
        call("record", "b", Number.MAX_SAFE_INTEGER),
        call("record", "a", Number.MAX_SAFE_INTEGER - 1),
        call("record", "c", Number.MIN_SAFE_INTEGER),
        call("record", "d", 2 ** 32),
        call("record", "e", 2 ** 31),
        call("record", "f"),
        call("suggest", "", 10),
      ],
    },
    {
      // A cache must tell these searches apart, though prefix and `k` run together or hash alike.
      setup: { maxK: 20 },
      steps: [
        ...["a1", "1a", "an", "c0", "costarring", "liquid"].map((it) => call("record", it)),
        ...["a1", "1a"].flatMap((it) => [call("suggest", it, 1), call("suggest", "a", 11)]),
        ...["an", "c0", "costarring", "liquid"].map((it) => call("suggest", it, 1)),
      ],
    },
  ],
});

/** More texts than `maxK`, so that they keep crossing the end of the list. */
export const falling = mixed.with({
  setup: { maxK: [1, 2, 3] },
  writes: { record: [12, text, [5, 8, 3, -1, -2, -4]] },
  reads: { suggest: [6, prefix, [MAX_K]] },
  maxSteps: 50,
  stories: [
    {
      // No text comes or goes after the first search, so an index is updated instead of rebuilt.
      setup: { maxK: 1 },
      steps: [
        ...["a", "ab", "b", "ba"].map((it, i) => call("record", it, 9 - i)),
        ...["a", "ab", "b", "ba"].flatMap((it) => [call("suggest", "", 1), call("record", it, -5)]),
      ],
    },
  ],
});

function over(texts: string[], prefixes: string[], deltas = [1, 2, 3, -1]): Scripts<Setup> {
  const any = arg.key(texts, []);
  return mixed.with({
    setup: { maxK: [10, 3] },
    writes: { record: [10, any, deltas], remove: [2, any] },
    reads: { suggest: [6, prefixes, [MAX_K]], weightOf: [2, any] },
  });
}

/** A locale would sort these differently from `<`. */
export const tied = over(["a", "z", "é", "_", "1", "az", "aé", "a_"], ["", "a"], [1]);

/** Each kind of character that `\s` matches, and three that only look as if it did. */
const BLANKS = Array.from(
  "\t\n\v\f\r \u00a0\u1680\u2000\u2003\u200a\u2028\u2029\u202f\u205f\u3000\ufeff\u0085\u180e\u200b",
);

/** Records the texts, then uses each spelling as a prefix and as a text. */
function asking(texts: string[], spellings: string[]): Script<Setup, Step> {
  return {
    setup: { maxK: 10 },
    steps: [
      ...texts.map((it) => call("record", it)),
      ...spellings.flatMap((it) => [call("suggest", it, 10), call("weightOf", it)]),
    ],
  };
}

export const spelled = over(
  ["a", " A ", "ab", "a b", "A \t b\n", "é", "E\u0301", "e"],
  ["", " ", "a", " A", "a ", "A\t\u00a0", "a  b", "e", "e\u0301"],
).with({
  stories: [
    {
      setup: { maxK: 10 },
      steps: ["record", "weightOf", "remove"].map((method) =>
        call(method, `a${" ".repeat(1_100)}b`),
      ),
    },
    asking(
      ["a", "ab", "a b"],
      [
        ...BLANKS.flatMap((blank) => [blank, `a${blank}`, `${blank}a${blank}b`]),
        `a${" ".repeat(1_100)}b`,
      ],
    ),
    asking([FRAGILE_TEXT], ["c", FRAGILE_TEXT]),
    // NFC also changes texts that have no combining mark.
    asking(["\ud55c", "\uf900"], ["\u1112\u1161\u11ab", "\u1112", "\uf900", "\u8c48"]),
    // A capital sigma has another lower case at the end of a word.
    asking(["ΟΔΟΣ", "οδοσ", "ΟΔΟΣΑ", "İz", "iz"], ["ΟΔΟΣ", "οδοσ", "οδος", "İ", "I", "İZ"]),
  ],
});

export const SPELLINGS = [
  "",
  " \t",
  "Uber",
  " uber  eats ",
  "a\tb\nc",
  "a\u00a0\u3000b",
  "\ufeffa b  c  d",
  "É",
  "E\u0301",
  "ﬁß",
  "\u1112\u1161\u11ab",
  "\uf900",
  "ΟΔΟΣ ΣΑΣ",
  ...BLANKS.map((blank) => `${blank}a${blank}${blank}b${blank}`),
  // The statement leaves out texts that change again when they are folded twice.
  ...neighbors("Uber É").filter((it) => naiveFold(naiveFold(it)) === naiveFold(it)),
];

/** Two emoji with the same first half, and the halves on their own. */
const HALVES = ["😀", "😁", "\ud83d", "\ude00", "a😀", "a\ud83d"];
export const surrogates = over(HALVES, HALVES).with({
  stories: [
    {
      // Length counts code points, after folding.
      setup: { maxK: 10 },
      steps: [
        call("record", "😀".repeat(200)),
        call("record", ` ${"e\u0301".repeat(200)} `),
        ...["", " ", "😀".repeat(201), "a".repeat(20_000)].flatMap((it) => [
          call("weightOf", it),
          call("remove", it),
          call("suggest", it, 2),
        ]),
      ],
    },
  ],
});

const SPECIAL = ["__proto__", "constructor", "\0", "$", "*", ".", "\uffff", "\u{10ffff}", "😀"];
export const special = over([...SPECIAL, "$\uffff", "$$", ".\0"], ["", ...SPECIAL]).with({
  // By `<`, an emoji comes before U+FFFF.
  stories: [asking(SPECIAL, ["", ...SPECIAL])],
});
