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
    'at capacity 1, "a" and "b" are set, and the first call of onEvict sets "a" again, then "c"':
      () => {
        const evicted: number[] = [];
        const onEvict = (_: string, value: number): void => {
          if (evicted.push(value) > 1) return;
          cache.set("a", 3);
          cache.set("c", 4);
        };
        const cache = new LruCache<string, number>({ capacity: 1, onEvict });
        cache.set("a", 1);
        cache.set("b", 2);
        const held = [...cache.keys()].map((key) => cache.peek(key)!);
        equal(
          [...held, ...evicted].sort((a, b) => a - b),
          [1, 2, 3, 4],
          "the values that are held or were evicted",
        );
      },
  };
}

export function throwCases({ LruCache }: Subject): WorkedCases {
  return {
    'at capacity 1, "a" and "b" are set, and onEvict throws something that is not an Error': () => {
      for (const reason of ["full", 0, null, undefined] as unknown[]) {
        const onEvict = (): never => {
          throw reason as Error;
        };
        const cache = new LruCache<string, number>({ capacity: 1, onEvict });
        const thrown: unknown[] = [];
        cache.set("a", 1);
        try {
          cache.set("b", 2);
        } catch (error) {
          thrown.push(error);
        }
        equal(thrown, [reason], 'the list of what set("b", 2) threw');
        equal(cache.peek("b"), 2, 'peek("b")');
      }
    },
  };
}
