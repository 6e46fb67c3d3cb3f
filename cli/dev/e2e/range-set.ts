/* A coach's small kata, which has nothing in common with our examples. */

export const RANGE_SET_SOLUTION = `export class RangeSet {
  #ranges: [number, number][] = [];
  cover(from: number, to: number): void {
    const apart = this.#ranges.filter(([a, b]) => b < from || a > to);
    const touching = this.#ranges.filter((it) => !apart.includes(it));
    this.#ranges = [...apart, [Math.min(from, ...touching.map(([a]) => a)), Math.max(to, ...touching.map(([, b]) => b))]];
  }
  has(point: number): boolean {
    return this.#ranges.some(([a, b]) => a <= point && point < b);
  }
}
`;

/** Its stub, reference, spec and statement, by their paths in a pack. */
export const RANGE_SET: Readonly<Record<string, string>> = {
  "katas/basics/range-set/stub.ts": `export class RangeSet {
  /** Covers the integers from \`from\` up to, but without, \`to\`. */
  cover(from: number, to: number): void {
    throw new Error("unimplemented: RangeSet.cover");
  }

  has(point: number): boolean {
    throw new Error("unimplemented: RangeSet.has");
  }
}
`,
  "solutions/basics/range-set/solution.ts": RANGE_SET_SOLUTION,
  "spec/basics/range-set/range-set.spec.ts": `import fc from "fast-check";
import { defineSpec, equal } from "kata/harness";
import type * as Stub from "../../../katas/basics/range-set/stub.ts";

const range = fc.tuple(fc.nat(20), fc.nat(5));
defineSpec<typeof Stub>("range-set", (subject, check) => {
  check.property("covers", { claim: "a point is in the set once a range covers it", rule: 1, points: 100 }, fc.array(range), (ranges) => {
    const set = new subject.RangeSet();
    for (const [from, length] of ranges) set.cover(from, from + length);
    for (let point = 0; point < 26; point += 1)
      equal(set.has(point), ranges.some(([from, length]) => from <= point && point < from + length), "has");
  });
});
`,
  "katas/basics/range-set/README.md": `# Range set

Remember which integers are covered.

## Contract

1. **Cover.** \`has\` is true exactly for the points of a covered range.
`,
};
