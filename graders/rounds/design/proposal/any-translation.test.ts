import fc from "fast-check";
import { expect, test } from "vitest";
import { meaningfulWords } from "../../../designs/text/filler-words.ts";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { proposalOf } from "./proposal-of.ts";

const SHEET = shortenerSheet();
const WORDS =
  "Cache links in Redis, never clicks.\n- drop step 2\nA sweeper 🧹 deletes rows. 缓存！";

const quote = fc.constantFrom(
  "Cache links",
  "never clicks",
  "drop step 2",
  "sweeper … rows",
  "缓存",
  "...",
  "unsaid",
);
const place = {
  replaces: fc.option(fc.array(fc.nat(6), { maxLength: 3 }), { nil: undefined }),
  after: fc.option(fc.nat(5), { nil: undefined }),
  quote,
};
const name = fc.constantFrom("Web", "Redis", "Sweeper", "a|b", "end");
const line = fc.constantFrom(
  "Web->>Redis: read links",
  "Sweeper->>MySQL: delete links",
  "opt miss",
  "end",
  "```",
  "# Boxes",
  "nonsense",
);
const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 2 });
const translations = fc.record({
  renames: fc.array(fc.record({ box: name, to: name, quote }), { maxLength: 1 }),
  boxes: few(
    fc.record({ name, kind: fc.constantFrom("worker", undefined), remove: fc.boolean(), quote }),
  ),
  paths: few(
    fc.record({
      request: fc.constantFrom("redirect", "stats", "Sweep", "job 9"),
      steps: few(line),
      ...place,
    }),
  ),
  parts: few(
    fc.record({ part: fc.constantFrom("dataModel", "api", "policy"), text: line, ...place }),
  ),
  unexpressed: few(fc.record({ quote, why: fc.constant("why") })),
});

test("whatever a model sends, each word is shown as used or unused, and only a listed change alters the sheet", () => {
  const property = fc.property(translations, (translation) => {
    const translated = { system: SHORTENER, sheet: SHEET, words: WORDS, translation };
    const { changes, unused, flows } = proposalOf(translated);
    const shown = [...changes.flatMap(({ passages }) => passages), ...unused];
    const hidden = WORDS.split("").map((it, at) =>
      shown.some(({ start, end }) => at >= start && at < end) ? " " : it,
    );
    expect(meaningfulWords(hidden.join(""))).toEqual([]);
    const changed = flows.flatMap(({ steps }) => steps).filter(({ state }) => state !== "kept");
    expect(changed.filter(({ letter }) => letter === undefined)).toEqual([]);
    const letters = changes.map(({ letter }) => letter);
    expect(proposalOf(translated, letters).sheet).toBe(SHEET);
  });
  fc.assert(property, { seed: 1, numRuns: 20 });
});
