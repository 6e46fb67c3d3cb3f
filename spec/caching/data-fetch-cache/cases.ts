/** Worked cases for `data-fetch-cache`, at sizes that its scripts do not reach. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/caching/data-fetch-cache/stub.ts";

export function crowdCases({ QueryCache }: Pick<typeof Stub, "QueryCache">): WorkedCases {
  return {
    "a loaded key gets the edits 0 to 1,099, and their saves fail from the newest to the oldest":
      async () => {
        const failures: ((error: Error) => void)[] = [];
        const cache = new QueryCache<unknown>({
          clock: new VirtualClock(),
          staleMs: 100,
          load: async () => "loaded",
          save: () => new Promise((_, reject) => void failures.push(reject)),
          onChange: () => {},
        });
        cache.read("a");
        await drainMicrotasks();
        for (const i of upTo(1_100)) cache.mutate("a", i).catch(() => {});
        const error = new Error("the server is down");
        for (const left of [1_000, 1, 0]) {
          await drainMicrotasks();
          for (const fail of failures.splice(left).toReversed()) fail(error);
          await drainMicrotasks();
          equal(
            cache.read("a"),
            left === 0 ? "loaded" : left - 1,
            `read with ${left} saves pending`,
          );
        }
      },
  };
}
