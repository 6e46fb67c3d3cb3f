/** Judges `eviction-policies` by the rules in katas/caching/eviction-policies/README.md. */
import { construct, defineSpec, equal, notIntegersIn, within } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/caching/eviction-policies/stub.ts";
import { hookCases } from "../in-memory/hook.ts";
import { orderedCases, randomCases } from "./cases.ts";
import { ALL, anyPolicy, mixed, oddKeys, randomOnly, replacements, type Setup } from "./inputs.ts";
import { observe, referee } from "./referee.ts";

const BELADY = "123412512345";
const LOOP = "1234".repeat(12);

defineSpec<typeof Stub>("eviction-policies", ({ PolicyCache }, check) => {
  const byTheRules = { subject: (setup: Setup) => observe(PolicyCache, setup), referee };

  check.referee(
    "matches-model",
    {
      claim: "fifo, lifo and mru each evict the entry at their end of the order",
      rule: [1, 2, 3, 5],
      points: 35,
      runs: 60,
      cases: orderedCases({ PolicyCache }),
    },
    mixed,
    byTheRules,
  );

  check.referee(
    "replacement-keeps-position",
    {
      claim: "replacing a value evicts nothing, and moves the key only under mru",
      rule: [1, 2, 3],
      points: 10,
      runs: 50,
    },
    replacements,
    byTheRules,
  );

  check.referee(
    "random-is-valid",
    {
      claim: "random evicts one entry that was there, and draws only to evict",
      rule: [1, 4, 5],
      points: 15,
      runs: 50,
    },
    randomOnly,
    byTheRules,
  );

  // Each eighth of the entries by age is hit 500 times on average, with a standard deviation of 20.9.
  // The bounds are 7.2 of those away: a false alarm in any of the 40 counts is rarer than 1e-9.
  check.vector(
    "random-is-uniform",
    {
      claim: "random evicts old and new entries equally often",
      rule: 4,
      points: 15,
      cases: randomCases({ PolicyCache }),
    },
    [
      { capacity: 8, beforeEachEviction: "nothing" },
      { capacity: 8, beforeEachEviction: "get the oldest" },
      { capacity: 8, beforeEachEviction: "replace the oldest" },
      { capacity: 8, beforeEachEviction: "delete the oldest and set it again" },
      { capacity: 400, beforeEachEviction: "nothing" },
    ],
    ({ capacity, beforeEachEviction }) => {
      const byAge: number[] = [];
      const counts = Array<number>(8).fill(0);
      const onEvict = (key: number): void => {
        const rank = byAge.indexOf(key);
        byAge.splice(rank, 1);
        counts[Math.floor((8 * rank) / capacity)]! += 1;
      };
      const random = new SeededRandom(7);
      const cache = new PolicyCache({ policy: "random", capacity, random, onEvict });
      for (let key = 0; key < capacity + 4_000; key += 1) {
        if (key >= capacity) {
          const oldest = byAge[0]!;
          if (beforeEachEviction.startsWith("get")) cache.get(oldest);
          if (beforeEachEviction.startsWith("replace")) cache.set(oldest, 2);
          if (beforeEachEviction.startsWith("delete")) {
            cache.delete(oldest);
            cache.set(oldest, 2);
            byAge.push(byAge.shift()!);
          }
        }
        cache.set(key, 1);
        byAge.push(key);
      }
      const what = `each count of victims by age, oldest first: ${counts.join(", ")}`;
      for (const count of counts) within(count, 350, 650, what);
    },
  );

  // The first two are Belady's anomaly. In the loop, fifo always evicts the key that comes next,
  // lifo keeps 1 and 2 (2 + 2 * 12), and mru misses every third request once full (3 + 45 / 3).
  check.vector(
    "known-traces",
    {
      claim: "with a set after each miss, textbook traces miss as often as they should",
      rule: [2, 3],
      points: 5,
    },
    [
      { policy: "fifo", capacity: 3, trace: BELADY, misses: 9 },
      { policy: "fifo", capacity: 4, trace: BELADY, misses: 10 },
      { policy: "fifo", capacity: 3, trace: LOOP, misses: 48 },
      { policy: "lifo", capacity: 3, trace: LOOP, misses: 26 },
      { policy: "mru", capacity: 3, trace: LOOP, misses: 18 },
    ] as const,
    ({ policy, capacity, trace, misses }) => {
      const cache = new PolicyCache({ policy, capacity, random: new SeededRandom(1) });
      let missed = 0;
      for (const key of trace) {
        if (cache.get(key) !== undefined) continue;
        missed += 1;
        cache.set(key, 1);
      }
      equal(missed, misses, "misses");
    },
  );

  check.referee(
    "evict-hook",
    {
      claim: "if onEvict throws, set throws too and the new entry stays",
      rule: 6,
      points: 10,
      runs: 40,
      cases: hookCases(
        (options) => new PolicyCache({ ...options, policy: "fifo", random: new SeededRandom(1) }),
      ),
    },
    anyPolicy.with({ setup: { onEvictThrows: [true] } }),
    byTheRules,
  );

  check.referee(
    "odd-keys",
    { claim: "keys compare as in a Map", rule: 7, points: 4, runs: 30, polish: true },
    oddKeys,
    byTheRules,
  );

  const random = { next: () => 0 };
  check.refuses(
    "bad-options",
    { claim: "a bad capacity or an unknown policy is refused", rule: 8, points: 3, polish: true },
    {
      given: () => ({ PolicyCache }),
      RangeError: ALL.flatMap((policy) =>
        notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((capacity) =>
          construct("PolicyCache", { policy, capacity, random }),
        ),
      ),
      TypeError: ["lru", "FIFO", "", "constructor"].map((policy) =>
        construct("PolicyCache", { policy, capacity: 1, random }),
      ),
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only its own calls and draws decide what a cache evicts",
      rule: [5, 8],
      points: 3,
      runs: 10,
      polish: true,
    },
    anyPolicy,
    { exports: { PolicyCache }, subject: (it, setup) => observe(it.PolicyCache, setup) },
  );
});
