import { LRUCache as Peer } from "lru-cache";
import type * as Stub from "../../../../../katas/caching/cache-aside/stub.ts";
import type { Contest } from "../contest.ts";

export const note =
  "its fetch() also keeps an LRU order and aborts loads; both get a clock that costs nothing";

const TTL_MS = 3_600_000;
const clock = { now: () => 1 };
const load = async (key: string): Promise<string> => key;
const keys = Array.from({ length: 500 }, (_, i) => `key-${i}`);

interface Cache {
  get(key: string): Promise<unknown>;
  invalidate(key: string): unknown;
}

function contest(id: string, what: string, job: (cache: Cache) => Promise<unknown>) {
  return {
    id,
    what,
    reference: ({ CacheAside }) => {
      const cache = new CacheAside({ clock, load, ttlMs: TTL_MS });
      return () => job(cache);
    },
    peer: () => {
      const peer = new Peer<string, string>({
        max: 1_000,
        ttl: TTL_MS,
        perf: clock,
        fetchMethod: load,
      });
      const cache: Cache = { get: (key) => peer.fetch(key), invalidate: (key) => peer.delete(key) };
      return () => job(cache);
    },
  } satisfies Contest<typeof Stub>;
}

export const contests = [
  contest("hits", "500 hits, one after another", async (cache) => {
    for (const key of keys) await cache.get(key);
  }),
  contest("stampede", "10 invalidated keys with 50 callers each", (cache) => {
    for (const key of keys.slice(0, 10)) cache.invalidate(key);
    return Promise.all(keys.map((_, i) => cache.get(keys[i % 10]!)));
  }),
];
