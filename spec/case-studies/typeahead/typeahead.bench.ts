/** Budgets of `typeahead`. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/typeahead/stub.ts";

type Subject = typeof Stub;
const LETTERS = "etaoinsr";
const SIZE = 10_000;
const SIZES = [250, 1_750, 12_000];

/** Queries are popular by Zipf's law. */
const zipf = (rank: number): number => Math.ceil(1e6 / (rank + 1));

export const bench = defineBench<Subject>("typeahead", {
  workloads: [
    {
      id: "suggest-hot",
      rule: 9,
      what: "50 top-10 lists for prefixes of 1–4 letters, among 10,000 texts",
      maxRatio: 30,
      setup: (subject) => {
        const { box, texts } = filled(subject, SIZE, zipf);
        const prefixes = texts.slice(0, 1_000).map((text, i) => text.slice(0, 1 + (i % 4)));
        return inBatches(prefixes, 50, (prefix) => box.suggest(prefix, 10));
      },
    },
  ],
  growth: [
    {
      id: "ties-grow",
      rule: 9,
      what: "a top-10 list when all weights are equal, by number of texts",
      sizes: SIZES,
      maxExcess: 0.55,
      setup: (subject, size) => {
        const { box } = filled(subject, size, () => 1);
        return inBatches(LETTERS.split(""), LETTERS.length, (prefix) => box.suggest(prefix, 10));
      },
    },
    {
      id: "demote-grows",
      rule: 9,
      what: "a top text falls to the bottom and returns, by number of texts",
      sizes: SIZES,
      maxExcess: 0.55,
      setup: (subject, size) => {
        const { box, texts } = filled(subject, size, zipf);
        // Former trends: a bound that was never lowered would keep leading the search to them.
        for (const text of texts.slice(-size / 2)) {
          box.record(text, 1e7);
          box.record(text, -1e7);
        }
        return inBatches([0, 1, 2, 3], 4, (rank) => {
          const text = texts[rank]!;
          box.record(text, 1 - zipf(rank));
          box.suggest(text.slice(0, 1), 10);
          box.record(text, zipf(rank) - 1);
        });
      },
    },
  ],
  memory: [
    {
      id: "text-churn",
      rule: 9,
      what: "each of 3,000 texts that were added and removed",
      elements: 3_000,
      // The empty nodes of one text take about 1,000 bytes.
      maxBytes: 200,
      fill: ({ Typeahead }) => {
        const box = new Typeahead();
        for (const [i, text] of textsOf(3_000).entries()) {
          box.record(text);
          if (i % 2 === 0) box.remove(text);
          else box.record(text, -1);
        }
        box.suggest("", 10);
        return box;
      },
    },
  ],
});

function filled(
  { Typeahead }: Subject,
  size: number,
  weightAt: (rank: number) => number,
): { box: Stub.Typeahead; texts: string[] } {
  const box = new Typeahead();
  const texts = textsOf(size);
  for (const [rank, text] of texts.entries()) box.record(text, weightAt(rank));
  return { box, texts };
}

/** Distinct texts of eight letters. */
function textsOf(size: number): string[] {
  const random = new SeededRandom(1);
  const texts = new Set<string>();
  while (texts.size < size) {
    texts.add(Array.from({ length: 8 }, () => LETTERS[random.below(LETTERS.length)]).join(""));
  }
  return [...texts];
}
