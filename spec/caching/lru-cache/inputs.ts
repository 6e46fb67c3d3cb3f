/** Scripts of calls for `lru-cache`. */
import fc from "fast-check";
import { arg, call, scripts, type Script, type Step } from "kata/harness";
import { quietUses } from "../in-memory/uses.ts";

export interface Setup {
  readonly capacity: number;
  /** Whether the cache gets an `onEvict`, and whether that throws. */
  readonly onEvict?: "returns" | "throws";
  /** Whether each `set` is followed by `keys()`. */
  readonly showsKeys?: boolean;
}

const LETTERS = "abcdefghijkl".split("");
const key = arg.key(LETTERS.slice(0, 6));

export const mixed = scripts<Setup>({
  setup: {
    capacity: arg.integer(1, 1_000_000, [2, 1, 3, 4]),
    onEvict: arg.optional(["returns"] as const),
  },
  writes: { set: [9, key, arg.value()], get: [5, key], delete: [3, key], clear: [1] },
  reads: { peek: [1, key], has: [1, key], keys: [2], size: 1 },
  // `any-capacity` goes further, and checks the answers.
  maxSize: 300,
});

/** A cache with more entries than the small ones, so that uses reach into the middle of the order. */
export const roomy = mixed.only("set", "get", "keys").with({
  setup: { capacity: [9, 10] },
  writes: { set: [3, arg.key(LETTERS, []), [1]], get: [1, arg.key(LETTERS, [])] },
  maxSteps: 80,
  stories: quietUses({ capacity: 2 }),
});

/** Two objects with no fields, which a counterexample shows by name. */
const OBJECTS = [1, 2].map((n) => ({ [fc.toStringMethod]: () => `object${n}` }));
const LOOKALIKES: readonly (readonly unknown[])[] = [
  ["constructor", "__proto__"],
  [1, "1"],
  [0, -0],
  [Number.NaN, null],
  [undefined, "undefined"],
  OBJECTS,
];

/** Sets two keys that are easily confused, uses the first, and evicts both. */
export const lookalikes = fc
  .constantFrom(...LOOKALIKES)
  .map(([first, second]): Script<Setup, Step> => ({
    // The hook may get either of 0 and -0.
    setup: { capacity: 2, ...(first !== 0 && { onEvict: "returns" }) },
    steps: [
      call("set", first, 1),
      call("set", second, 2),
      call("get", first),
      ...["a", "b"].flatMap((it) => [call("set", it, 3), call("has", first), call("has", second)]),
    ],
  }));

const HOOK_ACTIONS = ["nothing", "set", "get the oldest", "delete the oldest", "clear"] as const;

export const busyHooks = fc.record({
  capacity: fc.integer({ min: 1, max: 4 }),
  /** What `onEvict` does to the cache on its first call, on its second, and so on. */
  onEvict: fc.array(fc.constantFrom(...HOOK_ACTIONS), { maxLength: 6, size: "max" }),
  sets: fc.nat(LETTERS.length).map((count) => LETTERS.slice(0, count)),
});

/** Each eviction causes the next, 150 times. */
export const deepHook: typeof busyHooks = fc.constant({
  capacity: 1,
  onEvict: Array.from({ length: 150 }, (): (typeof HOOK_ACTIONS)[number] => "set"),
  sets: ["a", "b"],
});
