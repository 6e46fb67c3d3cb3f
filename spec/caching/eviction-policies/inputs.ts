/** Scripts of calls for `eviction-policies`. */
import fc from "fast-check";
import { arg, call, type Call, type Script, scripts } from "kata/harness";
import type { Policy } from "../../../katas/caching/eviction-policies/stub.ts";
import { quietUses } from "../in-memory/uses.ts";

export interface Setup {
  readonly policy: Policy;
  readonly capacity: number;
  /** What `random.next()` returns first; seeded numbers follow. */
  readonly draws?: readonly number[];
  readonly onEvictThrows?: true;
}
type Calls = Script<Setup, Call>;

const ORDERED: readonly Policy[] = ["fifo", "lifo", "mru"];
export const ALL: readonly Policy[] = [...ORDERED, "random"];
const key = arg.key("abcdefg".split(""));
const ALMOST_ONE = 1 - 2 ** -53;

export const mixed = scripts<Setup>({
  setup: {
    policy: ["mru", "lifo", "fifo"],
    capacity: arg.integer(1, 1_000_000, [2, 1, 3, 4, 5]),
  },
  writes: { set: [6, key, arg.value()], get: [4, key], delete: [2, key] },
  reads: { has: [2, key] },
  maxSteps: 40,
  maxSize: 300,
  stories: [
    ...ORDERED.flatMap((policy) => [large(policy), evictsEach(policy, [0, "a"])]),
    ...ORDERED.flatMap((policy) => quietUses({ policy, capacity: 2 })),
  ],
});

export const randomOnly = mixed.with({
  setup: {
    policy: ["random"],
    capacity: [2, 1, 3, 4, 5],
    draws: [[], [0, 0], [ALMOST_ONE, 0.5, ALMOST_ONE]],
  },
  stories: [
    large("random"),
    evictsEach("random", [0, "a"]),
    ...quietUses<Setup>({ policy: "random", capacity: 2 }),
  ],
});

export const anyPolicy = mixed.with({ setup: { policy: ALL, capacity: [2, 1, 3] } });

const ODD_KEYS = [undefined, Number.NaN, 0, "0", "", null, "__proto__", "constructor", { id: 1 }];
const odd = arg.key<unknown>(ODD_KEYS, []);

export const oddKeys = anyPolicy.with({
  writes: { set: [6, odd, arg.value()], get: [4, odd], delete: [2, odd] },
  reads: { has: [2, odd] },
  stories: ALL.map((policy) => evictsEach(policy, ODD_KEYS)),
});

/** Fills the cache, replaces some values, then sets new keys. */
export const replacements: fc.Arbitrary<Calls> = fc
  .tuple(fc.constantFrom(...ORDERED), fc.array(fc.constantFrom("a", "b", "c"), { minLength: 1 }))
  .map(([policy, replaced]) => ({
    setup: { policy, capacity: 3 },
    steps: [
      ...["a", "b", "c"].map((key) => call("set", key, 1)),
      ...replaced.map((key) => call("set", key, 2)),
      ...["d", "e", "f"].map((key) => call("set", key, 1)),
    ],
  }));

/** More than 256 entries, with a read and a delete now and then. */
function large(policy: Policy): Calls {
  const steps = Array.from({ length: 500 }, (_, i) => [
    call("set", i, i),
    ...(i % 10 === 9 ? [call("delete", i >> 1), call("get", i >> 2)] : []),
  ]);
  return { setup: { policy, capacity: 300 }, steps: steps.flat() };
}

/** With room for one, each of the keys is a victim. */
function evictsEach(policy: Policy, keys: readonly unknown[]): Calls {
  return { setup: { policy, capacity: 1 }, steps: [...keys, "a"].map((it) => call("set", it, 0)) };
}
