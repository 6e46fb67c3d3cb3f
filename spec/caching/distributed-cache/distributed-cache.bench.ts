/** Budgets of `distributed-cache`: finding the owners, the load on them, and what keys leave behind. */
import { defineBench, inBatches } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/caching/distributed-cache/stub.ts";

const keys = Array.from({ length: 10_000 }, (_, i) => `key-${i}`);
const FORGETFUL: Stub.CacheServer = { get: async () => undefined, set: async () => {} };

function withServers(
  { DistributedCache }: typeof Stub,
  count: number,
  connect: () => Stub.CacheServer,
): Stub.DistributedCache {
  const hash = (text: string): number => hash32(text, 0);
  const cache = new DistributedCache({
    clock: { now: () => 0 },
    hash,
    replicas: 3,
    tombstoneMs: 1,
  });
  for (let i = 1; i <= count; i += 1) cache.addServer(`n${i}`, connect());
  return cache;
}

export const bench = defineBench<typeof Stub>("distributed-cache", {
  workloads: [
    {
      id: "owners",
      rule: 9,
      what: "ownersOf for 5 keys, on 100 servers",
      // Room for rendezvous hashing that hashes inside the comparison of its sort.
      maxRatio: 30,
      setup: (subject) => {
        const cache = withServers(subject, 100, () => FORGETFUL);
        return inBatches(keys, 5, (key) => cache.ownersOf(key));
      },
    },
  ],
  counts: [
    {
      id: "server-calls",
      rule: 6,
      what: "server calls for 200 keys that are set once and read nine times, with no failures",
      maxRatio: 1.25,
      run: async (subject, counter) => {
        const cache = withServers(subject, 5, () => {
          const entries = new Map<string, Stub.Entry>();
          return counter.watch<Stub.CacheServer>({
            get: async (key) => entries.get(key),
            set: async (key, entry) => void entries.set(key, entry),
          });
        });
        for (const key of keys.slice(0, 200)) {
          await cache.set(key, "value", 100);
          for (let i = 0; i < 9; i += 1) await cache.get(key);
        }
      },
    },
  ],
  memory: [
    {
      id: "idle-keys",
      rule: 9,
      what: "per key that was set and read, on 3 servers",
      elements: 2 * keys.length,
      // A map entry that is kept for each key takes over 60 bytes.
      maxBytes: 25,
      fill: async (subject) => {
        const cache = withServers(subject, 3, () => FORGETFUL);
        for (let i = 0; i < 2 * keys.length; i += 1) {
          await cache.set(`once-${i}`, "value", 100);
          await cache.get(`once-${i}`);
        }
        return cache;
      },
    },
  ],
});
