/** Worked cases for `count-min-sketch`: histories that its generators do not draw. */
import { equal, stringify, upTo, within, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/probabilistic/count-min-sketch/stub.ts";
import type { Confusable } from "../sketches/confusable-keys.ts";
import { mergeCases, MERGED_KEYS } from "../sketches/merges.ts";
import { numbered, type Stream } from "./inputs.ts";

type Build = (size: Omit<Stub.CountMinOptions, "hash">, stream?: Stream) => Stub.CountMinSketch;

/**
 * The widest sketch, with so many keys that one shared counter is too much. A row then fails an absent key
 * with probability 0.28, so right sketches expect 18 of 10,000 at 5 rows, and fewer than one at 10 rows.
 * Both limits are exceeded with a probability below 1e-11.
 */
export function wideCases(build: Build): WorkedCases {
  const judge = (delta: number, allowed: number): void => {
    const size = { epsilon: 0.0001, delta };
    const [sketch, other] = [build(size), build(size)];
    for (const i of upTo(9_000)) (i % 2 === 0 ? sketch : other).add(`key-${i}`);
    sketch.merge(other);
    for (const i of upTo(200)) {
      within(sketch.estimate(`key-${i}`), 1, 9_000, `estimate("key-${i}")`);
    }
    let tooHigh = 0;
    for (const i of upTo(10_000)) if (sketch.estimate(`other-${i}`) !== 0) tooHigh += 1;
    within(tooHigh, 0, allowed, "estimates above 0.9, of 10000 keys that were never added");
  };
  const story = "two sketches count 4,500 keys each and merge, at epsilon 0.0001";
  return {
    [`${story} and delta 0.01`]: () => judge(0.01, 100),
    [`${story} and delta 0.0001`]: () => judge(0.0001, 20),
  };
}

/** With one key in this sketch, another meets it in two rows with a probability below 1e-8. */
export function judgeApart(build: Build, { added, others }: Confusable): void {
  const sketch = build({ epsilon: 0.0001, delta: 0.01 }, [[added, 1]]);
  equal(sketch.estimate(added), 1, `estimate(${stringify(added)})`);
  for (const key of others) equal(sketch.estimate(key), 0, `estimate(${stringify(key)})`);
}

export function mergingCases(build: Build): WorkedCases {
  return {
    ...mergeCases({
      create: () => build({ epsilon: 0.07, delta: 0.2 }),
      merge: (one, other) => {
        one.merge(other);
        return undefined;
      },
      judge(sketch, keys, when) {
        equal(sketch.total, keys.length, `total${when}`);
        // The next read begins with the key that this one ends with, in case its estimate is remembered.
        for (const key of [MERGED_KEYS[0]!, ...new Set(keys), MERGED_KEYS[0]!]) {
          within(
            sketch.estimate(key),
            keys.filter((it) => it === key).length,
            keys.length,
            `estimate("${key}")${when}`,
          );
        }
      },
    }),
    "two large sketches merge, also if their options differ but give the same width and depth":
      () => {
        const stream = numbered("key", 50, 3);
        const size = { epsilon: 0.0001, delta: 0.01 };
        for (const theirs of [size, { epsilon: 0.000100001, delta: 0.011 }]) {
          const [a, b] = [build(size), build(theirs, stream)];
          if (a.width !== b.width || a.depth !== b.depth) continue;
          a.merge(b);
          for (const [key] of stream)
            within(a.estimate(key), 3, 150, `estimate("${key}") after the merge`);
        }
      },
  };
}
