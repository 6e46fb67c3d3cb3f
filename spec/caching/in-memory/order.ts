/** The order of more keys than a naive model can follow. */
import { equal, upTo, type WorkedCases } from "kata/harness";

interface Cache {
  get(key: number): unknown;
  set(key: number, value: number): void;
  delete(key: number): boolean;
  clear(): void;
  keys(): number[];
}

/** Every key is used twice, so the order of recency is also that of frequency. */
export function orderCases(create: (capacity: number) => Cache): WorkedCases {
  return {
    "set(i, i) for 12,000 keys, a get of each from the newest to the oldest, then deletes and clear":
      () => {
        const cache = create(20_000);
        for (const i of upTo(12_000)) cache.set(i, i);
        for (const i of upTo(12_000))
          equal(cache.get(11_999 - i), 11_999 - i, "the answer to a get");
        for (const i of upTo(9_000)) cache.delete(i);
        const keys = cache.keys();
        equal(keys.length, 3_000, "the number of keys after deleting 0 to 8,999");
        for (const [i, key] of keys.entries()) equal(key, 11_999 - i, `keys()[${i}]`);
        cache.clear();
        equal(
          [cache.keys().length, cache.get(9_000)],
          [0, undefined],
          "[keys().length, get(9000)] after clear",
        );
      },
  };
}
