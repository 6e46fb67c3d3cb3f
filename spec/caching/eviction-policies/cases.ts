/** Worked cases for `eviction-policies`, at sizes that its scripts do not reach. */
import { equal, upTo, within, type WorkedCases } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/caching/eviction-policies/stub.ts";

type Subject = Pick<typeof Stub, "PolicyCache">;

export function orderedCases({ PolicyCache }: Subject): WorkedCases {
  return {
    "keys 0 to 11,999 fill a cache without a hook, all but three in the middle are deleted, and new keys overfill it by one":
      () => {
        for (const [policy, victim] of [
          ["fifo", 6_000],
          ["lifo", 23_996],
          ["mru", 6_001],
        ] as const) {
          const cache = new PolicyCache({ policy, capacity: 12_000, random: new SeededRandom(1) });
          for (const i of upTo(12_000)) cache.set(i, i);
          for (const i of upTo(12_000)) if (i < 6_000 || i > 6_002) cache.delete(i);
          for (const i of upTo(11_997)) cache.set(12_000 + i, i);
          cache.get(6_001);
          cache.set(-1, 1);
          equal(
            [cache.size, cache.has(victim)],
            [12_000, false],
            `[size, has(${victim})] under ${policy}, with get(6001) before the last set`,
          );
        }
      },
  };
}

export function randomCases({ PolicyCache }: Subject): WorkedCases {
  return {
    // Each count has a mean of 49.9. That any leaves the band is rarer than 1e-9.
    "400 victims are drawn from a cache of 80,000": () => {
      const victims: number[] = [];
      const onEvict = (key: number): void => void victims.push(key);
      const cache = new PolicyCache({
        policy: "random",
        capacity: 80_000,
        random: new SeededRandom(7),
        onEvict,
      });
      for (const i of upTo(80_400)) cache.set(i, i);
      equal(victims.length, 400, "evictions");
      for (let from = 0; from < 80_000; from += 10_000) {
        const count = victims.filter((key) => key >= from && key < from + 10_000).length;
        within(count, 10, 105, `victims among entries ${from} to ${from + 9_999}, by age`);
      }
    },
  };
}
