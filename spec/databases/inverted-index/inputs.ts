/** Texts, queries and scripts of calls for `inverted-index`. */
import fc from "fast-check";
import { arg, awkward, call, neighbors, type Script, scripts, type Step } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type { InvertedIndexOptions } from "../../../katas/databases/inverted-index/stub.ts";

/** Worked out by hand from the Unicode tables. */
const unicodeWords = fc.constantFrom<[string, string]>(
  ["a", "a"],
  ["Word", "word"],
  ["R2D2", "r2d2"],
  ["42", "42"],
  ["CAFÉ", "café"],
  ["cafe\u0301", "café"],
  ["Straße", "straße"],
  ["ＡＢ１", "ab1"],
  ["ﬁn", "fin"],
  ["x²", "x2"],
  ["𝐀", "a"],
  ["МИР", "мир"],
  ["東京", "東京"],
  ["हिन्दी", "हिन्दी"],
  ["٣", "٣"],
  ["𠮷", "𠮷"],
  ["İz", "i\u0307z"],
  ["〇", "〇"],
  ["1\u20e3", "1\u20e3"],
);
const separators = fc.constantFrom(" ", ", ", ...Array.from("-_\n'😀。\u00a0\""));

/** A text that is built from the tokens that it must yield. */
export const tokenized = fc
  .tuple(fc.array(unicodeWords, { maxLength: 5 }), separators, fc.constantFrom("", " ", "!"))
  .map(([words, gap, edge]) => ({
    text: edge + words.map(([written]) => written).join(gap) + edge,
    tokens: words.map(([, token]) => token),
  }));

/** The lower case of "Σ" depends on its neighbors, even across a period. A token may begin with a mark. */
export const TRICKY_TEXTS = [
  "ΟΔΟΣ ΣΑΣ",
  "ΟΔΟΣ.ΣΑΣ",
  "\u0301a \u20e3",
  "〇 ፲ ½ ™",
  ...neighbors("Don't e-mail R2"),
];

const random = new SeededRandom(1);
/** Ever longer lists of 1 to `most` of the parts. */
function joined(parts: readonly string[], count: number, most: number): string[] {
  const any = (): string => parts[random.below(parts.length)]!;
  return Array.from({ length: count }, (_, i) =>
    Array.from({ length: 1 + Math.floor((most * i) / count) }, any).join(" "),
  );
}

const id = arg.key(["x", "y", "z"]);
const text = arg.value(
  ["a", "a b", "b a a b", "a c b", "A, ab", ...joined(["a", "b", "c", "d"], 24, 6)],
  ["", "!", "Ｂ 0"],
);
const ITEMS = ["a", "b", "c", '"a b"', '"b a"', '"a a"', '"a b c"', "a-b", "c.d", '"c -a"'];

const filter = arg.oneOf(
  [...ITEMS, ...joined([...ITEMS, ...ITEMS.map((item) => `-${item}`)], 30, 3), "a"],
  ["", "A", "ab", "0", "zzz", "-zzz", "a zzz", "-a -b", " a \t b "],
);
const words = arg.oneOf(
  ["a b", "b", "c", "a a", "d c b", "b a b", "a"],
  ["", "A", "0", "zzz", "a zzz", "a -b", '"a b"'],
);
const limit = arg.optional(arg.integer(0, Infinity, [1, 2, 100]));

export const mixed = scripts<InvertedIndexOptions>({
  setup: {
    k1: arg.optional(
      arg.wide(
        [0.5, 0, 100],
        awkward.count(0, 10_000).map((n) => n / 7),
      ),
    ),
    b: arg.optional(
      arg.wide(
        [0.3, 0, 1],
        fc.nat(49).map((n) => n / 49),
      ),
    ),
  },
  writes: { add: [6, id, text], remove: [2, id] },
  reads: { match: [3, filter], search: [3, words, limit], size: 1 },
});

/** Each text has the letters, the words or a common 32-bit hash of the text before it. */
const REVISIONS = [
  "now here",
  "no where",
  "where no",
  "where no no",
  "where where no",
  "an",
  "c0",
  "costarring",
  "liquid",
];
const revised: Script<InvertedIndexOptions, Step> = {
  setup: {},
  steps: REVISIONS.flatMap((it, i) => [
    call("add", "x", it),
    call("match", `"${it}"`),
    call("match", `"${REVISIONS.at(i - 1)}"`),
    call("search", it),
  ]),
};

/** Every query, before and after documents are replaced, removed and added again. */
export const changes = mixed.with({
  stories: [
    ...[{}, { k1: 0 }, { b: 0 }, { k1: 2, b: 1 }].map((setup) => {
      const queries = [
        ...[...filter.usual, ...filter.edges].map((query) => call("match", query)),
        ...[...words.usual, ...words.edges].map((query) => call("search", query)),
        ...limit.edges.map((most) => call("search", "a", most)),
        call("size"),
      ];
      const adds = ["a b", "b a a b", "", "a c b 0"].map((it, i) =>
        call("add", ["B", "10", "A", "9"][i], it),
      );
      const edits = [
        call("add", "B", "c"),
        call("remove", "10"),
        call("remove", "A"),
        call("add", "10", "a"),
      ];
      return { setup, steps: [...queries, ...adds, ...queries, ...edits, ...queries] };
    }),
    revised,
  ],
});

/** More documents than the default limit, and hardly ever in the order of their IDs. */
const manyIds = arg.key(
  Array.from({ length: 20 }, (_, i) => `d${i}`),
  [],
);
const many = { writes: { add: [3, manyIds, text] }, maxSteps: 40 } as const;

const story = (
  texts: string[],
  method: string,
  queries: string[],
): Script<InvertedIndexOptions, Step> => ({
  setup: {},
  steps: [
    ...texts.map((it, i) => call("add", `d${i}`, it)),
    ...queries.map((it) => call(method, it)),
  ],
});
const TEXTS = ["a b", "b a", "ab", "a b ab", "a a a b", "a b a b c", "b"];
const LOOKALIKES = [
  "a",
  "-a",
  "ab",
  "a-b",
  "b-a",
  "-a-b",
  '"-a b"',
  '-"-a"',
  '" a\nb "',
  "a-a-b",
  "a-b-c",
];
const LONG_WORDS = awkward.longKeys(4_201);
/** They differ only in the last of 301 words. */
const LONG_TEXTS = ["a", "b"].map(
  (last) => `${Array.from({ length: 300 }, (_, i) => i).join(" ")} ${last}`,
);

/** A phrase may begin inside a longer attempt at it that fails. */
const ECHOES = ["aabaaabaaac", "abaababaabaabc", "ababaabababc"].map((it) => it.split(""));

/** Queries need the same tokens as documents, in any script and spelling. */
const SPELLINGS = [
  "CAFÉ",
  "cafe\u0301",
  "cafe",
  "ΟΔΟΣ",
  "οδος",
  "οδοσ",
  "東京",
  "ＡＢ",
  "ab",
  "Straße",
  "strasse",
];

export const matches = mixed.only("add", "match").with({
  ...many,
  stories: [
    story(
      TEXTS,
      "match",
      ["\t", "\n", "\r\n"].flatMap((gap) => [`a${gap}b`, `b${gap}-a`]),
    ),
    ...LOOKALIKES.map((first) =>
      story(
        TEXTS,
        "match",
        LOOKALIKES.map((second) => `${first} ${second}`),
      ),
    ),
    story(
      SPELLINGS,
      "match",
      SPELLINGS.flatMap((it) => [it, `-${it}`, `"${it}"`]),
    ),
    story(TEXTS, "match", [`${"a ".repeat(1_100)}-b`]),
    story(
      ECHOES.map((it) => it.join(" ")),
      "match",
      ECHOES.flatMap((it) => it.map((_, i) => `"${it.slice(i).join(" ")}"`)),
    ),
    story(LONG_WORDS, "match", LONG_WORDS),
    story(
      LONG_TEXTS,
      "match",
      LONG_TEXTS.flatMap((it) => [it, `"${it}"`]),
    ),
  ],
});
export const searches = mixed.only("add", "search").with({
  ...many,
  stories: [
    story(["a", "", ""], "search", ["a"]),
    story(SPELLINGS, "search", SPELLINGS),
    story(["a ".repeat(1_100), "a b"], "search", ["a"]),
    story(LONG_TEXTS, "search", LONG_TEXTS),
  ],
});

/** The statement leaves out quotes inside a word, and text directly after a closing quote. */
function isDefined(query: string): boolean {
  return !query.replace(/(?<!\S)-?"[^"]*("(?!\S)|$)/g, "").includes('"');
}

export const oddQueries = matches.with({
  reads: { match: [3, ['"a b', '-"a b', "a !", "a -", "-! a", '"" a', "－a", "＂b a＂"]] },
  stories: ["b -a", '"a b" -ab', '-"b a"'].map((query) =>
    story(TEXTS, "match", neighbors(query).filter(isDefined)),
  ),
});

const names = ["constructor", "__proto__", "toString length"];
export const hostile = mixed.with({
  hostileKeys: true,
  writes: { add: [6, id, names] },
  reads: { match: [3, names], search: [3, names] },
});
