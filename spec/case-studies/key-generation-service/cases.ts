/** Worked cases for `key-generation-service`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/key-generation-service/stub.ts";
import { MemoryStore } from "./memory-store.ts";

export function conflictCases({ KeyService }: Pick<typeof Stub, "KeyService">): WorkedCases {
  return {
    "another service takes one number just before each of the first 1,100 writes": async () => {
      const shared = new MemoryStore();
      const rival = new KeyService({ store: shared, keyLength: 5 });
      let writes = 0;
      const store: Stub.DurableStore = {
        get: (key) => shared.get(key),
        async compareAndSet(key, expected, next) {
          if (writes++ < 1_100) await rival.allocate(1);
          return shared.compareAndSet(key, expected, next);
        },
      };
      equal(
        (await new KeyService({ store, keyLength: 5 }).allocate(3)).count,
        3,
        "the count of allocate(3)",
      );
    },
  };
}

export function rangeCases({ KeyClient }: Pick<typeof Stub, "KeyClient">): WorkedCases {
  return {
    "ranges of 2 start at 2^59 plus 0, 2, 5, 10 and 8": async () => {
      const firsts = [0n, 2n, 5n, 10n, 8n].map((offset) => 2n ** 59n + offset);
      const left = [...firsts];
      const allocate = async (): Promise<Stub.KeyRange> =>
        left.length > 0 ? { first: left.shift()!, count: 2 } : new Promise(() => undefined);
      const client = new KeyClient({
        service: { allocate },
        batchSize: 2,
        lowWater: 8,
        format: String,
      });
      for (const value of firsts.flatMap((first) => [first, first + 1n])) {
        equal(await client.next(), String(value), "the next key");
        await drainMicrotasks();
      }
    },
  };
}

export function exhaustionCases({
  KeyClient,
  KeysExhaustedError,
}: Pick<typeof Stub, "KeyClient" | "KeysExhaustedError">): WorkedCases {
  return {
    "the service gives one range of 3, and then only KeysExhaustedError; lowWater is 2":
      async () => {
        let calls = 0;
        const allocate = async (): Promise<Stub.KeyRange> => {
          if (calls++ > 0) throw new KeysExhaustedError();
          return { first: 0n, count: 3 };
        };
        const client = new KeyClient({
          service: { allocate },
          batchSize: 3,
          lowWater: 2,
          format: String,
        });
        for (const [i, key] of ["0", "1", "2", "rejected", "rejected"].entries()) {
          equal(await client.next().catch(() => "rejected"), key, `call ${i + 1} of next`);
          await drainMicrotasks();
          equal(calls, i + 2, `allocations after call ${i + 1} of next`);
        }
      },
  };
}
