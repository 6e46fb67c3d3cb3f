/** Worked cases for `typeahead`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/typeahead/stub.ts";

export function crowdCases({ Typeahead }: Pick<typeof Stub, "Typeahead">): WorkedCases {
  return {
    "12,000 texts with 1,200 first characters are recorded, lightest first; then the best falls":
      () => {
        const box = new Typeahead();
        const textOf = (i: number): string =>
          String.fromCodePoint(0x4e00 + Math.floor(i / 10)) + (i % 10);
        for (const i of upTo(12_000)) box.record(textOf(i), i + 1);
        equal([box.size, box.weightOf(textOf(0))], [12_000, 1], "size, and the first weight");
        for (const weight of [12_000, 11_999]) {
          equal(box.suggest("", 1), [{ text: textOf(weight - 1), weight }], "the best text");
          box.record(textOf(weight - 1), 1 - weight);
        }
      },
    "50 texts of 200 characters are all suggested, and each is found by its first 199": () => {
      const box = new Typeahead({ maxK: 50 });
      const all = Array.from({ length: 50 }, (_, i) => ({
        text: `${i}`.padEnd(200, "x"),
        weight: 50 - i,
      }));
      for (const { text, weight } of all) box.record(text, weight);
      equal(box.suggest("", 50), all, "the suggestions");
      for (const it of all) equal(box.suggest(it.text.slice(0, 199), 2), [it], "the matches");
      equal(
        box.suggest("0".padEnd(198, "x") + "y", 2),
        [],
        "matches of a prefix that differs at its end",
      );
    },
  };
}
