/** Properties of `inverted-index`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  close,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  onShortStack,
  stringify,
  system,
  upTo,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/inverted-index/stub.ts";
import {
  changes,
  hostile,
  matches,
  mixed,
  oddQueries,
  searches,
  tokenized,
  TRICKY_TEXTS,
} from "./inputs.ts";
import { referee, tokensOf } from "./referee.ts";

defineSpec<typeof Stub>("inverted-index", ({ InvertedIndex, tokenize }, check) => {
  const engine = system(
    { InvertedIndex },
    (it, options: Stub.InvertedIndexOptions) =>
      Object.keys(options).length === 0
        ? new it.InvertedIndex()
        : new it.InvertedIndex({ ...options }),
    { ignores: ["add"] },
  );
  const likeScan = engine.refereedBy(referee);

  check.property(
    "tokenizes",
    {
      claim: "a text yields its words, normalized and in lowercase",
      rule: 1,
      points: 10,
      cases: {
        "texts with special letters, marks and separators": () => {
          for (const text of TRICKY_TEXTS)
            equal(tokenize(text), tokensOf(text), `tokenize(${stringify(text)})`);
        },
      },
      once: [
        fc.constant<{ text: string; tokens: string[] }>({
          text: "A".repeat(4_201),
          tokens: ["a".repeat(4_201)],
        }),
      ],
    },
    tokenized,
    ({ text, tokens }) => equal(tokenize(text), tokens, `tokenize(${stringify(text)})`),
  );

  check.referee(
    "boolean-queries",
    { claim: "match finds what a scan of all documents finds", rule: [3, 4], points: 25, runs: 25 },
    matches,
    likeScan,
  );

  check.referee(
    "bm25",
    {
      claim: "search returns the best hits, with their BM25 scores",
      rule: [5, 6],
      points: 23,
      runs: 20,
    },
    searches,
    likeScan,
  );

  check.referee(
    "matches-model",
    {
      claim: "every answer reflects the documents as they are now",
      rule: [2, 4, 5],
      points: 19,
      runs: 25,
    },
    changes,
    likeScan,
  );

  check.property(
    "limit-is-prefix",
    { claim: "a limit only cuts the full ranking, even among ties", rule: 6, points: 5, runs: 20 },
    fc.array(fc.constantFrom("a", "a b", "a a", "b"), { maxLength: 14, size: "max" }),
    (texts) => {
      const index = new InvertedIndex();
      for (const [i, text] of texts.entries()) index.add(`d${(i * 7 + 9) % 17}`, text);
      const idsOf = (limit: number): string[] => index.search("a b", limit).map(({ id }) => id);
      const all = idsOf(100);
      for (let limit = 1; limit < all.length; limit += 1) {
        equal(idsOf(limit), all.slice(0, limit), `the IDs of search("a b", ${limit})`);
      }
    },
  );

  check.vector(
    "large-data",
    {
      claim: "long documents and many documents are indexed whole",
      rule: [2, 4, 6],
      points: 5,
      cases: {
        "10,500 documents have the same word": () => {
          const index = new InvertedIndex();
          for (const i of upTo(10_500)) index.add(`${1e6 + i}`, "a");
          equal(index.search("a", 20_000).length, 10_500, 'the length of search("a", 20000)');
        },
      },
    },
    [
      { documents: 1, fillerTokens: 140_000 },
      { documents: 600, fillerTokens: 1 },
    ],
    ({ documents, fillerTokens }) => {
      const index = new InvertedIndex();
      const ids = Array.from({ length: documents }, (_, i) => `d${(i * 7) % documents}`);
      for (const id of ids) index.add(id, `first ${"x ".repeat(fillerTokens)}last ${id}`);
      const sorted = ids.toSorted();
      equal(index.size, documents, "size");
      for (const query of ['"first x"', '"x last"']) {
        equal(index.match(query), sorted, `match(${stringify(query)})`);
      }
      equal(index.match("d0"), ["d0"], 'match("d0")');
      // Every document has the word and the average length, which simplifies the formula.
      const idf = Math.log1p(0.5 / (documents + 0.5));
      const score = (idf * fillerTokens * 2.2) / (fillerTokens + 1.2);
      close(index.search("x")[0]?.score ?? 0, score, 'the first score of search("x")', 3e-9);
      for (const limit of [3, 1_000]) {
        const found = index.search("x", limit).map(({ id }) => id);
        equal(found, sorted.slice(0, limit), `the IDs of search("x", ${limit})`);
      }
    },
  );

  check.vector(
    "many-hits",
    { claim: "a query needs no stack space for each hit", rule: 2, points: 3 },
    [{ documents: 38_000 }],
    ({ documents }) => {
      const index = new InvertedIndex();
      for (let i = 0; i < documents; i += 1) index.add(`${1e6 + i}`, "a");
      equal(
        onShortStack(() => index.search("a", 1))[0]?.id,
        "1000000",
        'the first hit of search("a", 1)',
      );
      equal(onShortStack(() => index.match("a")).length, documents, 'the length of match("a")');
    },
  );

  const polish = { points: 2, runs: 15, polish: true };
  check.referee(
    "hostile-names",
    { claim: "any string is an ID, and any word a token", rule: 7, ...polish, points: 3 },
    hostile,
    likeScan,
  );

  check.referee(
    "odd-queries",
    { claim: "stray signs in a query do no harm", rule: 11, ...polish },
    oddQueries,
    likeScan,
  );

  check.refuses(
    "bad-input",
    { claim: "a bad option or limit is refused", rule: 8, ...polish },
    {
      given: () => new InvertedIndex(),
      RangeError: notIntegersIn(0, Infinity).map((limit) => call("search", "a", limit)),
    },
    {
      given: () => ({ InvertedIndex }),
      RangeError: [
        ...[-0.1, Number.NaN, Infinity].map((k1) => construct("InvertedIndex", { k1 })),
        ...[-0.1, 1.1, Number.NaN].map((b) => construct("InvertedIndex", { b })),
      ],
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change an index", rule: 9, ...polish, points: 3, runs: 8 },
    // One query again and again, in case its answer is cached.
    mixed.with({ setup: { k1: [0.5] }, reads: { match: [8, ["a"]] } }),
    engine,
  );
});
