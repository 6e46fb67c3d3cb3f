/** Budgets of `key-generation-service`: how often the store is called, and what a client keeps. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/key-generation-service/stub.ts";
import { MemoryStore } from "./memory-store.ts";

type Subject = typeof Stub;

export const bench = defineBench<Subject>("key-generation-service", {
  workloads: [],
  counts: [
    {
      id: "store-calls",
      rule: 10,
      what: "store calls for 2,000 allocations by 4 services in turn",
      maxRatio: 3,
      run: async ({ KeyService }, counter) => {
        const store = counter.watch(new MemoryStore());
        const services = [1, 2, 3, 4].map(() => new KeyService({ store, keyLength: 7 }));
        for (let i = 0; i < 2_000; i += 1) await services[i % 4]!.allocate(1_000_000);
      },
    },
  ],
  memory: [
    {
      id: "buffered-numbers",
      rule: 10,
      what: "each number in a buffered range of 200,000",
      elements: 200_000,
      // A listed number takes at least 8 bytes.
      maxBytes: 3,
      fill: (subject) => afterKeys(subject, { batchSize: 200_000, keys: 1 }),
    },
    {
      id: "issued-keys",
      rule: 10,
      what: "each of 50,000 issued keys, in ranges of 1",
      elements: 50_000,
      // Room for an array slot or two; a range that is kept takes over 50 bytes.
      maxBytes: 25,
      fill: (subject) => afterKeys(subject, { batchSize: 1, keys: 50_000 }),
    },
  ],
});

async function afterKeys(
  { KeyClient }: Subject,
  { batchSize, keys }: { batchSize: number; keys: number },
): Promise<Stub.KeyClient> {
  let free = 0n;
  const allocate = async (count: number): Promise<Stub.KeyRange> => {
    const first = free;
    // With a gap, so that ranges cannot be joined.
    free += BigInt(count + 1);
    return { first, count };
  };
  const client = new KeyClient({ service: { allocate }, batchSize, lowWater: 0, format: String });

  for (let i = 0; i < keys; i += 1) await client.next();

  return client;
}
