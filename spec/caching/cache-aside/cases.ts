/** Worked cases for `cache-aside`, at sizes that its scripts do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/caching/cache-aside/stub.ts";

export function crowdCases({ CacheAside }: Pick<typeof Stub, "CacheAside">): WorkedCases {
  return {
    "1,100 keys miss at once, twice each; they turn stale while 11,000 more are loaded":
      async () => {
        const clock = new VirtualClock();
        let loads = 0;
        const cache = new CacheAside({
          clock,
          load: async () => (loads += 1),
          ttlMs: 100,
          staleMs: 50,
        });
        await Promise.all(Array.from(upTo(2_200), (i) => cache.get(`k${i % 1_100}`)));
        equal(loads, 1_100, "loads for the first keys");
        clock.set(149);
        for (const i of upTo(11_000)) await cache.get(`k${1_100 + i}`);
        equal(
          cache.peek("k0") !== undefined,
          true,
          "peek finds the first key, in its last stale ms",
        );
        clock.set(299);
        equal(cache.peek("k12099"), undefined, "peek of the last key, once all are gone");
      },
  };
}
