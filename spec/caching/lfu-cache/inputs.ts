/** Scripts of calls for `lfu-cache`. */
import fc from "fast-check";
import { arg, call, type Call, type Script, scripts } from "kata/harness";
import { quietUses } from "../in-memory/uses.ts";

export interface Setup {
  readonly capacity: number;
  /** Whether the cache gets an `onEvict`, and whether that throws. */
  readonly onEvict?: "returns" | "throws";
}
type Calls = Script<Setup, Call>;

const key = arg.key("abcdef".split(""));

export const mixed = scripts<Setup>({
  setup: {
    capacity: arg.integer(1, 1_000_000, [2, 1, 3, 4]),
    onEvict: arg.optional(["returns"] as const),
  },
  writes: { set: [10, key, arg.value()], get: [8, key], delete: [3, key], clear: [1] },
  reads: { keys: [3], size: 1, peek: [1, key], has: [1, key], frequency: [2, key] },
  maxSteps: 40,
  historySteps: 600,
  // `large-cache` goes further, at a lower price.
  maxSize: 300,
  stories: quietUses({ capacity: 2 }),
});

const sets = (keys: readonly unknown[]): Call[] => keys.map((key) => call("set", key, 1));
const gets = (keys: readonly unknown[]): Call[] => keys.map((key) => call("get", key));
const ABC = ["a", "b", "c"];

/** Every key is read once, in any order. Each newcomer is read too, so that it joins the tie. */
export const ties: fc.Arbitrary<Calls> = fc
  .shuffledSubarray(ABC, { minLength: 3 })
  .map((order) => ({
    setup: { capacity: 3, onEvict: "returns" },
    steps: [
      ...sets(ABC),
      ...gets(order),
      ...["d", "e"].flatMap((k) => [...sets([k]), ...gets([k])]),
    ],
  }));

/** New keys arrive in a cache whose entries have all been used more often. */
export const newcomers: fc.Arbitrary<Calls> = fc
  .array(fc.constantFrom(...ABC), { maxLength: 6 })
  .map((more) => ({
    setup: { capacity: 3, onEvict: "returns" },
    steps: [...sets(ABC), ...gets([...ABC, ...more]), ...sets(["d", "e", "f"])],
  }));

/** A key that has been used leaves in one of three ways, and comes back. */
export const comebacks: fc.Arbitrary<Calls> = fc
  .tuple(fc.constantFrom(call("delete", "a"), call("clear"), call("set", "b", 1)), fc.nat(3))
  .map(([removal, reads]) => ({
    setup: { capacity: 1 },
    steps: [
      ...sets(["a"]),
      ...gets(Array<string>(reads).fill("a")),
      removal,
      call("keys"),
      call("frequency", "a"),
      ...sets(["a"]),
      call("frequency", "a"),
    ],
  }));

/** Sets two keys that are easily confused, uses the first, and evicts the second. */
export const lookalikes: Calls[] = [
  ["constructor", "__proto__"],
  [0, "0"],
  [null, Number.NaN],
  ["undefined", undefined],
  ["1,2", [1, 2]],
].map((pair) => ({
  setup: { capacity: 2, onEvict: "returns" },
  steps: [...sets(pair), ...gets([pair[0]]), call("keys"), ...sets(["a"]), ...gets(pair)],
}));

/** The key 0 is a victim like any other. */
export const falsyVictim: Calls = {
  setup: { capacity: 1, onEvict: "returns" },
  steps: [...sets([0, "a"]), call("keys")],
};
