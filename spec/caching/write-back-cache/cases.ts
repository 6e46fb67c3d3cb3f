/** Worked cases for `write-back-cache`, at sizes that its scripts do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/caching/write-back-cache/stub.ts";

export function flushCases({ WriteBackCache }: Pick<typeof Stub, "WriteBackCache">): WorkedCases {
  return {
    "1,100 dirty entries are flushed, and only the first write fails": async () => {
      let writes = 0;
      const write = async (): Promise<void> => {
        writes += 1;
        if (writes === 1) throw new Error("the store is down");
      };
      const cache = new WriteBackCache<number>({
        store: { read: async () => 0, write },
        capacity: 1_100,
      });
      for (const i of upTo(1_100)) await cache.set(`k${i}`, i);
      equal(writes, 0, "writes before the flush");
      const [{ status }] = await Promise.allSettled([cache.flush()]);
      equal(
        { status, writes, dirty: cache.dirty },
        { status: "rejected", writes: 1_100, dirty: 1 },
        "the flush",
      );
    },
  };
}
