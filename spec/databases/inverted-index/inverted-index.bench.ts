/** Budgets of `inverted-index`. */
import { defineBench, inBatches, zipfIndexes } from "kata/harness";
import type * as Stub from "../../../katas/databases/inverted-index/stub.ts";

type Subject = typeof Stub;

export const bench = defineBench<Subject>("inverted-index", {
  workloads: [
    {
      id: "search",
      rule: 10,
      what: "searches for three words in 2,000 documents",
      maxRatio: 30,
      setup: (subject) => {
        const index = indexOf(subject, corpus(2_000, 30));
        const queries = [0, 1, 2].map((i) => `w${10 + i} w${100 + i} w${1_000 + i}`);
        return inBatches(queries, 3, (query) => index.search(query));
      },
    },
  ],
  growth: [
    {
      id: "queries-grow",
      rule: 10,
      what: "replacing a document, and queries with few hits, by number of documents",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const texts = notes(size);
        const index = indexOf(subject, texts);
        return inBatches([...texts.keys()], 20, (i) => {
          index.add(`d${i}`, texts[i]!);
          index.search(`n${i} n${i + 1}`);
          index.match(`common n${i} -other`);
          index.match(`"common n${i}"`);
        });
      },
    },
  ],
  memory: [
    {
      id: "removed-documents",
      rule: 10,
      what: "per removed document, each with a word of its own",
      elements: 10_000,
      // A word that is kept takes over 100 bytes.
      maxBytes: 50,
      fill: (subject) => {
        const index = indexOf(subject, notes(10));
        for (let i = 0; i < 10_000; i += 1) {
          index.add(`once${i}`, `common once${i}`);
          index.remove(`once${i}`);
        }
        return index;
      },
    },
  ],
});

function indexOf({ InvertedIndex }: Subject, texts: readonly string[]): Stub.InvertedIndex {
  const index = new InvertedIndex();
  for (const [i, text] of texts.entries()) index.add(`d${i}`, text);
  return index;
}

/** A few words are frequent and most are rare, as in real text. */
function corpus(documents: number, length: number): string[] {
  const words = zipfIndexes(documents * length, 5_000).map((rank) => `w${rank}`);
  return Array.from({ length: documents }, (_, i) =>
    words.slice(i * length, (i + 1) * length).join(" "),
  );
}

function notes(documents: number): string[] {
  return Array.from({ length: documents }, (_, i) => `common n${i}`);
}
