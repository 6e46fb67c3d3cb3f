/** Worked cases for `ttl-cache`, at sizes that its scripts do not reach. */
import { equal, holds, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/caching/ttl-cache/stub.ts";

type Subject = Pick<typeof Stub, "TtlCache">;

export function expiryCases({ TtlCache }: Subject): WorkedCases {
  const expired = (entries: number): Stub.TtlCache<number, number> => {
    const clock = new VirtualClock();
    const cache = new TtlCache<number, number>({ clock, ttlMs: 100 });
    for (const i of upTo(entries)) cache.set(i, i);
    equal(cache.size, entries, "size before the deadline");
    clock.set(100);
    return cache;
  };
  return {
    "the value is an object": () => {
      const [cache, value] = [new TtlCache({ clock: new VirtualClock(), ttlMs: 100 }), { id: 1 }];
      cache.set("a", value);
      holds(cache.get("a") === value, 'get("a")', "the object that was set", "something else");
    },
    "12,000 entries expire at once": () => {
      const cache = expired(12_000);
      equal([cache.size, cache.get(11_999)], [0, undefined], "[size, get of the last key]");
    },
    "1,100 entries expire at once, and the next call is for the last of them": () => {
      equal(expired(1_100).get(1_099), undefined, "get");
      equal(expired(1_100).has(1_099), false, "has");
      equal(expired(1_100).delete(1_099), false, "delete");
    },
  };
}

export function tieCases({ TtlCache }: Subject): WorkedCases {
  return {
    "130,000 keys are set in a cache without a capacity": () => {
      const cache = new TtlCache({ clock: new VirtualClock(), ttlMs: 100 });
      for (const i of upTo(130_000)) cache.set(i, i);
      equal([cache.size, cache.get(0)], [130_000, 0], "[size, get of the first key]");
    },
    "70,000 keys with one deadline pass through a cache of 2": () => {
      const cache = new TtlCache({ clock: new VirtualClock(), ttlMs: 100, capacity: 2 });
      for (const i of upTo(70_000)) {
        cache.set(i, i);
        if (cache.has(i - 2)) equal(true, false, `has(${i - 2}) after set(${i}, ${i})`);
      }
    },
  };
}
