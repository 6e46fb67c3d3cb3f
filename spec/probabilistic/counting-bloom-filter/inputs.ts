/** Keys, sizes and scripts for `counting-bloom-filter`. */
import fc from "fast-check";
import { arg, call, plainKeys, type Script, scripts, type Step } from "kata/harness";

export interface Size {
  readonly n: number;
  readonly p: number;
}
export interface Setup extends Size {
  /** How many keys are added before the first step: `key-0`, `key-1`, and so on. */
  readonly keysAddedFirst?: number;
}

export const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
/** `key-<from>` up to, but not including, `key-<to>`. */
export const numbered = (from: number, to: number): string[] =>
  Array.from({ length: to - from }, (_, i) => `key-${from + i}`);
export const NEVER_ADDED: readonly string[] = Array.from({ length: 60 }, (_, i) => `absent-${i}`);
export const uniqueKeys = (minLength: number, maxLength: number): fc.Arbitrary<string[]> =>
  fc.uniqueArray(plainKeys(), { minLength, maxLength, size: "max" });

const anyKey = arg.key(["a", "b", "c", "ab", "key-7", "x".repeat(250)]);

/** The filters are tiny, so that keys share counters and saturate them. */
export const mixed = scripts<Setup>({
  setup: { n: [1, 2, 3, 4, 5, 6, 7, 8], p: [0.5, 0.1, 0.01] },
  writes: {
    add: [2, anyKey],
    remove: [4, anyKey],
    addTimes: [1, anyKey, [15, 2, 3, 7, 8, 13, 14, 16, 20]],
  },
  maxSteps: 40,
  // Every step looks up all the remaining keys.
  maxSize: 40,
  historySteps: 200,
});

/** The largest filter with many keys. */
export const largeScripts: fc.Arbitrary<Script<Setup, Step>>[] = [
  fc.constant({
    setup: { n: 1_000_000, p: 1e-6, keysAddedFirst: 1_000 },
    steps: [call("remove", "key-0")],
  }),
];

export const sizes = fc.record({
  n: fc.oneof(range(1, 300), range(1, 1_000_000)),
  p: fc.oneof(
    range(1, 99).map((percent) => percent / 100),
    range(1, 6).map((digits) => 10 ** -digits),
  ),
});
