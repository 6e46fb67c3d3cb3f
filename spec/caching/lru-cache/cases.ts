/** Worked cases for `lru-cache`: sizes and hooks that its generators do not reach. */
import { equal, holds, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/caching/lru-cache/stub.ts";

type Subject = Pick<typeof Stub, "LruCache">;

export function sizeCases({ LruCache }: Subject): WorkedCases {
  return {
    "130,001 keys are set to one object, at a capacity of 130,000": () => {
      const [capacity, value] = [130_000, { id: 1 }];
      const cache = new LruCache<number, object>({ capacity });
      for (const i of upTo(capacity + 1)) cache.set(i, value);
      const keys = cache.keys();
      equal(
        [keys.length, keys[0], keys.at(-1)],
        [capacity, 1, capacity],
        "[count, first, last] of keys()",
      );
      holds(cache.get(1) === value, "get(1)", "the object that was set", "something else");
    },
  };
}

export function comebackCases({ LruCache }: Subject): WorkedCases {
  return {
    'at capacity 2, "a", "b" and "c" are set, and the first call of onEvict sets its key again':
      () => {
        const evicted: string[] = [];
        const onEvict = (key: string): void => {
          if (evicted.push(key) === 1) cache.set(key, 2);
        };
        const cache = new LruCache<string, number>({ capacity: 2, onEvict });
        for (const key of ["a", "b", "c"]) cache.set(key, 1);
        equal(evicted, ["a", "b"], "the keys that onEvict got");
        equal(
          [cache.size, cache.peek("a"), cache.peek("c")],
          [2, 2, 1],
          '[size, peek("a"), peek("c")]',
        );
      },
  };
}
