/** Judges `lfu-cache` by the rules in katas/caching/lfu-cache/README.md. */
import fc from "fast-check";
import { construct, defineSpec, equal, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/caching/lfu-cache/stub.ts";
import { hookCases, loggingHook } from "../in-memory/hook.ts";
import { orderCases } from "../in-memory/order.ts";
import {
  comebacks,
  falsyVictim,
  lookalikes,
  mixed,
  newcomers,
  type Setup,
  ties,
} from "./inputs.ts";
import { NaiveCache } from "./model.ts";

defineSpec<typeof Stub>("lfu-cache", ({ LfuCache }, check) => {
  const counting = system(
    { LfuCache },
    (it, { capacity, onEvict: hook }: Setup, { log }) => {
      const onEvict = loggingHook(hook, (key): boolean => made.has(key), log);
      const made: Stub.LfuCache<unknown, unknown> = new it.LfuCache({
        capacity,
        ...(hook && { onEvict }),
      });
      return made;
    },
    { ignores: ["set", "clear"], throws: ["HookError"] },
  );
  const likeNaive = counting.against({ LfuCache: NaiveCache });

  check.model(
    "matches-model",
    {
      claim: "the cache behaves like a plain list sorted by frequency, then by last use",
      rule: [1, 2, 3, 4, 5],
      points: 32,
      runs: 40,
      examples: [falsyVictim],
    },
    mixed,
    likeNaive,
  );

  check.model(
    "ties-are-lru",
    {
      claim: "among equal frequencies, the least recently used goes",
      rule: 3,
      points: 15,
      runs: 20,
    },
    ties,
    likeNaive,
  );

  check.model(
    "newcomer-survives",
    { claim: "a new key always gets in, and is the next victim", rule: 2, points: 10, runs: 20 },
    newcomers,
    likeNaive,
  );

  check.model(
    "forgets-after-removal",
    { claim: "a key that comes back starts at frequency 1", rule: 4, points: 10, runs: 40 },
    comebacks,
    likeNaive,
  );

  check.model(
    "silent-reads",
    { claim: "peek, has, frequency, keys and misses are not uses", rule: 1, points: 10, runs: 30 },
    mixed.with({ writes: { delete: 0, clear: 0 } }),
    likeNaive,
  );

  check.vector(
    "deep-frequencies",
    { claim: "frequencies are exact, however high they get", rule: [1, 2, 5], points: 5 },
    [9, 255, 65_535].map((uses) => ({ usesOfA: uses + 1, usesOfB: uses })),
    ({ usesOfA, usesOfB }) => {
      const cache = new LfuCache({ capacity: 2 });
      for (let i = 0; i < usesOfA; i += 1) cache.set("a", 1);
      for (let i = 0; i < usesOfB; i += 1) cache.set("b", 1);
      equal(cache.frequency("a"), usesOfA, 'frequency("a")');
      equal(cache.keys(), ["b", "a"], "keys()");
      cache.set("c", 1);
      equal(cache.keys(), ["c", "a"], 'keys() after set("c", 1)');
    },
  );

  check.vector(
    "large-cache",
    {
      claim: "a large cache evicts and lists like a small one",
      rule: [2, 5],
      points: 3,
      cases: orderCases((capacity) => new LfuCache<number, number>({ capacity })),
    },
    [{ capacity: 130_000 }],
    ({ capacity }) => {
      const cache = new LfuCache<number, number>({ capacity });
      for (let i = 0; i <= capacity; i += 1) cache.set(i, i);
      const keys = cache.keys();
      const what = `[count, first, last] of keys() after set(i, i) for i from 0 to ${capacity}`;
      equal([keys.length, keys[0], keys.at(-1)], [capacity, 1, capacity], what);
    },
  );

  check.model(
    "evict-hook",
    {
      claim: "onEvict runs after each eviction and only then; if it throws, the new entry stays",
      rule: 6,
      points: 5,
      runs: 20,
      cases: hookCases((options) => new LfuCache(options)),
    },
    mixed.with({ setup: { capacity: [1, 2, 3], onEvict: ["returns", "throws"] } }),
    likeNaive,
  );

  check.model(
    "odd-keys",
    {
      claim: "keys compare as in a Map",
      rule: 7,
      points: 4,
      runs: 1,
      polish: true,
      examples: lookalikes,
    },
    fc.constantFrom(...lookalikes),
    likeNaive,
  );

  check.refuses(
    "bad-capacity",
    {
      claim: "a capacity that is not an integer >= 1 is a RangeError",
      rule: 8,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ LfuCache }),
      RangeError: notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((capacity) =>
        construct("LfuCache", { capacity }),
      ),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only its own calls change a cache", rule: 8, points: 3, runs: 8, polish: true },
    mixed.with({ setup: { capacity: [2, 1, 3] } }),
    counting,
  );
});
