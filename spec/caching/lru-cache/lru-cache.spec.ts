/** Judges `lru-cache` by the rules in katas/caching/lru-cache/README.md. */
import fc from "fast-check";
import {
  construct,
  defineSpec,
  edgeSizes,
  keys,
  longScripts,
  notIntegersIn,
  type Call,
  type Player,
} from "kata/harness";
import type * as Stub from "../../../katas/caching/lru-cache/stub.ts";
import {
  busyHooks,
  hugeCaches,
  KNOWN_CASES,
  MISS,
  MIXED_KEYS,
  overflowing,
  replacements,
  scripts,
  type Setup,
} from "./inputs.ts";
import { NaiveCache } from "./model.ts";
import { observe, play, prefill, withBusyHook } from "./players.ts";

defineSpec<typeof Stub>("lru-cache", ({ LruCache }, check) => {
  const likeNaive = {
    subject: (setup: Setup) => observe(LruCache, setup),
    model: (setup: Setup) => observe(NaiveCache, setup),
  };

  const anyCalls = scripts(
    { set: 8, get: 6, delete: 4, peek: 2, has: 2, clear: 1, popKeys: 1, growOptions: 1 },
    { maxCapacity: 8, pool: fc.constant(MIXED_KEYS) },
  );
  check.model(
    "matches-model",
    {
      claim: "the cache behaves like a plain list of entries in order of use",
      rule: [1, 2, 3, 5, 6, 7, 8],
      points: 35,
      examples: KNOWN_CASES,
      once: [longScripts(anyCalls), ...edgeSizes(257).map(overflowing)],
    },
    anyCalls,
    likeNaive,
  );

  check.model(
    "never-over-capacity",
    {
      claim: "even if onEvict uses the cache, it never overfills, loses a key or reports one twice",
      rule: [1, 4],
      points: 10,
    },
    busyHooks,
    {
      subject: (setup) => withBusyHook(LruCache, setup),
      model: () => () => ({
        sizesOverCapacity: [],
        neitherHeldNorReported: [],
        reportedTwiceOrStillHeld: [],
      }),
    },
  );

  const onlyLooks = (step: Call): boolean =>
    step === MISS || ["peek", "has", "keys", "size"].includes(step.method);
  const evictions = (setup: Setup, skip?: (step: Call) => boolean): Player<Call> => {
    const player = observe(LruCache, setup);
    return (step) => ({ evicted: skip?.(step) ? [] : player(step).evicted });
  };
  check.model(
    "reads-that-do-not-count",
    {
      claim: "peek, has, keys, size and a get that misses never affect what is evicted",
      rule: [2, 8],
      points: 15,
    },
    scripts({ set: 4, get: 1, delete: 1, peek: 1, has: 1, keys: 1, size: 1, miss: 1 }),
    { subject: (setup) => evictions(setup), model: (setup) => evictions(setup, onlyLooks) },
  );

  check.model(
    "update-is-use",
    { claim: "replacing a value makes its key the newest and evicts nothing", rule: 3, points: 10 },
    replacements,
    likeNaive,
  );

  const pool = fc.uniqueArray(keys(), { minLength: 3, maxLength: 3 });
  check.model(
    "capacity-one",
    { claim: "a cache of capacity 1 holds at most the key that was set last", rule: 1, points: 5 },
    scripts({ set: 4, get: 2, peek: 2, delete: 2, clear: 1 }, { maxCapacity: 1, pool }),
    likeNaive,
  );

  check.model(
    "evict-hook",
    {
      claim: "onEvict runs after each eviction and only then; if it throws, the new entry stays",
      rule: 4,
      points: 10,
    },
    fc
      .tuple(scripts({ set: 6, delete: 2, clear: 1 }), fc.boolean())
      .map(([{ setup, steps }, onEvictThrows]) => ({ setup: { ...setup, onEvictThrows }, steps })),
    likeNaive,
  );

  check.refuses(
    "bad-capacity",
    {
      claim: "a capacity that is not an integer >= 1 is a RangeError",
      rule: 6,
      points: 5,
      polish: true,
    },
    {
      given: () => ({ LruCache }),
      RangeError: [-1, ...notIntegersIn(1, Number.MAX_SAFE_INTEGER)].map((capacity) =>
        construct("LruCache", { capacity }),
      ),
    },
  );

  // Mattson's stack property, which FIFO lacks. It needs no model, so it can afford large caches.
  check.model(
    "inclusion",
    {
      claim: "after the same calls, a larger cache holds everything that a smaller one holds",
      rule: [1, 2, 3, 4],
      points: 10,
      once: hugeCaches,
    },
    scripts({ set: 2, get: 1 }),
    {
      subject: (setup) => {
        const small = prefill(new LruCache({ capacity: setup.capacity }), setup);
        const large = prefill(new LruCache({ capacity: setup.capacity + 1 }), setup);
        return (step) => {
          play(small, step);
          play(large, step);
          const inLarge = new Set(large.keys());
          return { missingFromLargerCache: small.keys().filter((key) => !inLarge.has(key)) };
        };
      },
      model: () => () => ({ missingFromLargerCache: [] }),
    },
  );
});
