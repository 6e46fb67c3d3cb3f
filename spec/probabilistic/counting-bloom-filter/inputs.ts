/** Keys, sizes and scripts for `counting-bloom-filter`. */
import fc from "fast-check";
import { longTexts, type Script } from "kata/harness";
import { ordinaryKeys } from "../sketches/keys.ts";

export interface Size {
  readonly n: number;
  readonly p: number;
}
interface Setup extends Size {
  /** How many keys are added before the first step: `key-0`, `key-1`, and so on. */
  readonly keysAddedFirst?: number;
}
type Step = { readonly add: string; readonly times: number } | { readonly remove: string };

export const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
/** `key-<from>` up to, but not including, `key-<to>`. */
export const numbered = (from: number, to: number): string[] =>
  Array.from({ length: to - from }, (_, i) => `key-${from + i}`);
export const NEVER_ADDED: readonly string[] = Array.from({ length: 60 }, (_, i) => `absent-${i}`);
export const uniqueKeys = (minLength: number, maxLength: number): fc.Arbitrary<string[]> =>
  fc.uniqueArray(ordinaryKeys, { minLength, maxLength, size: "max" });

/** Adds and removes in which no key is removed more often than it was added. */
export const scripts: fc.Arbitrary<Script<Setup, Step>> = fc
  .record({
    size: fc.record({ n: range(1, 8), p: fc.constantFrom(0.5, 0.1, 0.01) }),
    keys: uniqueKeys(2, 12),
    moves: fc.array(
      fc.record({
        who: fc.nat(11),
        times: fc.oneof(fc.constant(0), fc.constant(0), fc.constant(1), range(1, 20)),
      }),
      { minLength: 1, maxLength: 30, size: "max" },
    ),
  })
  .map(({ size, keys, moves }) => {
    const counts = new Map<string, number>();
    const steps = moves.map(({ who, times }): Step => {
      const key = keys[who % keys.length]!;
      const count = counts.get(key) ?? 0;
      const isRemove = times === 0 && count > 0;
      counts.set(key, isRemove ? count - 1 : count + Math.max(1, times));
      return isRemove ? { remove: key } : { add: key, times: Math.max(1, times) };
    });
    return { setup: size, steps };
  });

/** The largest filter with many keys, and a very long key. */
export const largeScripts: fc.Arbitrary<Script<Setup, Step>>[] = [
  fc.constant({
    setup: { n: 1_000_000, p: 1e-6, keysAddedFirst: 1_000 },
    steps: [{ remove: "key-0" }],
  }),
  longTexts()
    .at(-1)!
    .map((key) => ({ setup: { n: 8, p: 0.1 }, steps: [{ add: key, times: 1 }] })),
];

export const sizes = fc.record({
  n: fc.oneof(range(1, 300), range(1, 1_000_000)),
  p: fc.oneof(
    range(1, 99).map((percent) => percent / 100),
    range(1, 6).map((digits) => 10 ** -digits),
  ),
});
