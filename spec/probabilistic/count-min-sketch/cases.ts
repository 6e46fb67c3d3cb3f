/** Worked cases for `count-min-sketch`: histories that its generators do not draw. */
import { equal, within, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/probabilistic/count-min-sketch/stub.ts";
import { mergeCases, MERGED_KEYS } from "../sketches/merges.ts";
import { numbered, type Stream } from "./inputs.ts";

type Build = (size: Omit<Stub.CountMinOptions, "hash">, stream?: Stream) => Stub.CountMinSketch;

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
