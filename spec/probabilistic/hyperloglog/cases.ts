/** Worked cases for `hyperloglog`: histories that its generators do not draw. */
import { close, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/probabilistic/hyperloglog/stub.ts";
import { mergeCases } from "../sketches/merges.ts";

type Build = (precision: number, keys?: Iterable<string>) => Stub.HyperLogLog;

export function mergingCases(build: Build): WorkedCases {
  return {
    ...mergeCases({
      create: () => build(5),
      merge: (one, other) => {
        one.merge(other);
        return undefined;
      },
      judge: (sketch, keys, when) =>
        close(sketch.count(), build(5, keys).count(), `count()${when}`),
    }),
    "an empty sketch is counted, and then merges a very full or a very large one": () => {
      for (const [precision, keys] of [
        [4, 70_000],
        [16, 100],
      ] as const) {
        const [a, b] = [build(precision), build(precision)];
        for (const i of upTo(keys)) b.add(`k${i}`);
        a.count();
        a.merge(b);
        close(a.count(), b.count(), `count() after merging ${keys} keys at precision ${precision}`);
      }
    },
  };
}

export function countingCases(build: Build): WorkedCases {
  return {
    "a sketch of precision 4 is counted after every add, while its last registers fill up": () => {
      for (const stream of upTo(30)) {
        const keys = Array.from({ length: 56 }, (_, i) => `${stream}-${i}`);
        const sketch = build(4);
        for (const [i, key] of keys.entries()) {
          sketch.add(key);
          const count = sketch.count();
          if (i % 5 === 0)
            close(
              count,
              build(4, keys.slice(0, i + 1)).count(),
              `count() of "${stream}-0" to "${key}", against a sketch that is counted only once`,
            );
        }
      }
    },
  };
}
