/** Judges `lru-cache` by the rules in katas/caching/lru-cache/README.md. */
import {
  construct,
  defineSpec,
  edgeSizes,
  equal,
  notIntegersIn,
  stringify,
  system,
  within,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/caching/lru-cache/stub.ts";
import { hookCases, loggingHook } from "../in-memory/hook.ts";
import { orderCases } from "../in-memory/order.ts";
import { comebackCases, sizeCases, throwCases } from "./cases.ts";
import { busyHooks, deepHook, lookalikes, mixed, roomy, type Setup } from "./inputs.ts";
import { NaiveCache } from "./model.ts";

defineSpec<typeof Stub>("lru-cache", ({ LruCache }, check) => {
  const cache = system(
    { LruCache },
    (it, { capacity, onEvict: hook, showsKeys }: Setup, { log }) => {
      const onEvict = loggingHook(hook, (key): boolean => made.has(key), log);
      const made: Stub.LruCache<unknown, unknown> = new it.LruCache({
        capacity,
        ...(hook && { onEvict }),
      });
      const set = (key: unknown, value: unknown): void => {
        made.set(key, value);
        log(`then keys() is ${stringify([...made.keys()])}`);
      };
      return showsKeys === true ? withSteps(made, { set }) : made;
    },
    { ignores: ["set", "clear"], throws: ["HookError"] },
  );
  const likeNaive = cache.against({ LruCache: NaiveCache });

  check.model(
    "matches-model",
    {
      claim: "the cache behaves like a plain list of entries in order of use",
      rule: [1, 2, 3, 7, 8],
      points: 35,
      runs: 60,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "reads-that-do-not-count",
    {
      claim: "peek, has, keys and size never affect what is evicted",
      rule: [2, 8],
      points: 10,
      runs: 40,
    },
    mixed.only("set", "peek", "has", "keys", "size").with({ setup: { capacity: [2, 3] } }),
    likeNaive,
  );

  check.model(
    "update-is-use",
    {
      claim: "replacing a value makes its key the newest and evicts nothing",
      rule: 3,
      points: 10,
      runs: 40,
    },
    mixed
      .only("set")
      .with({ setup: { capacity: [2, 3], onEvict: ["returns"], showsKeys: [true] } }),
    likeNaive,
  );

  check.model(
    "capacity-one",
    {
      claim: "a cache of capacity 1 holds at most the key that was set last",
      rule: 1,
      points: 5,
      runs: 30,
    },
    mixed.with({ setup: { capacity: [1] } }),
    likeNaive,
  );

  check.model(
    "evict-hook",
    {
      claim: "onEvict runs after each eviction and only then; if it throws, the new entry stays",
      rule: 4,
      points: 10,
      runs: 40,
      cases: { ...hookCases((options) => new LruCache(options)), ...throwCases({ LruCache }) },
    },
    mixed.with({ setup: { capacity: [1, 2, 3], onEvict: ["returns", "throws"] } }),
    likeNaive,
  );

  check.property(
    "never-over-capacity",
    {
      claim: "even if onEvict uses the cache, it never overfills, loses a key or reports one twice",
      rule: [1, 4],
      points: 5,
      once: [deepHook],
      cases: comebackCases({ LruCache }),
    },
    busyHooks,
    ({ capacity, onEvict: actions, sets }) => {
      const [added, gone, todo]: [string[], string[], string[]] = [[], [], [...actions]];
      const set = (key: string): void => {
        added.push(key);
        busy.set(key, 1);
        within(busy.size, 0, capacity, `size after set("${key}", 1)`);
      };
      const onEvict = (key: string): void => {
        gone.push(key);
        within(busy.size, 0, capacity, `size in onEvict("${key}", 1)`);
        const [action, held] = [todo.shift(), [...busy.keys()]];
        if (action === "set") set(`hook${todo.length}`);
        if (action === "get the oldest") busy.get(held[0]!);
        if (action === "delete the oldest" && busy.delete(held[0]!)) gone.push(held[0]!);
        if (action === "clear") gone.push(...held);
        if (action === "clear") busy.clear();
      };
      const busy = new LruCache<string, number>({ capacity, onEvict });
      for (const key of sets) set(key);
      equal(
        [...busy.keys(), ...gone].sort(),
        added.sort(),
        "the keys that are held or were removed",
      );
    },
  );

  check.model(
    "large-caches",
    {
      claim: "a use moves a key from anywhere in the order to its end",
      rule: [1, 2],
      points: 10,
      runs: 20,
      cases: {
        ...orderCases((capacity) => new LruCache<number, number>({ capacity })),
        ...sizeCases({ LruCache }),
      },
      replaces: "inclusion",
    },
    roomy,
    likeNaive,
  );

  check.vector(
    "any-capacity",
    { claim: "a full cache of any size evicts its oldest entries", rule: 1, points: 5 },
    edgeSizes(65_536).map((capacity) => ({ capacity })),
    ({ capacity }) => {
      const full = new LruCache<number, number>({ capacity });
      for (let i = 0; i < capacity + 2; i += 1) full.set(i, i);
      const keys = full.keys();
      const what = `[count, first, last] of keys() after set(i, i) for i from 0 to ${capacity + 1}`;
      equal([keys.length, keys[0], keys.at(-1)], [capacity, 2, capacity + 1], what);
    },
  );

  check.model(
    "odd-keys",
    { claim: "keys compare as in a Map", rule: 5, points: 4, polish: true },
    lookalikes,
    likeNaive,
  );

  check.refuses(
    "bad-capacity",
    {
      claim: "a capacity that is not an integer >= 1 is a RangeError",
      rule: 6,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ LruCache }),
      RangeError: [-1, ...notIntegersIn(1, Number.MAX_SAFE_INTEGER)].map((capacity) =>
        construct("LruCache", { capacity }),
      ),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a cache", rule: 6, points: 3, runs: 15, polish: true },
    mixed.with({ setup: { capacity: [2, 1, 3] } }),
    cache,
  );
});
