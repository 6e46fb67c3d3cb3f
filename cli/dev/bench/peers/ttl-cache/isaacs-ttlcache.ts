import { TTLCache as Peer } from "isaacs-ttlcache";
import type * as Stub from "../../../../../katas/caching/ttl-cache/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "both read the real clock, and check the deadline in get";

const CAPACITY = 2_000;
const HOUR_MS = 3_600_000;
/** The global is a getter, so it is read once, as the package does. */
const timer = performance;
const clock = { now: () => Math.floor(timer.now()) };
const keys = Array.from({ length: 10 * CAPACITY }, (_, i) => `key-${i}`);

interface Cache {
  get(key: string): unknown;
  set(key: string, ttlMs: number): unknown;
}

function contest(id: string, what: string, job: (cache: Cache, i: number) => unknown) {
  const run = (cache: Cache) => {
    for (const key of keys.slice(0, CAPACITY)) cache.set(key, HOUR_MS);
    let next = 0;
    return () => {
      for (let i = 0; i < 500; i += 1) job(cache, (next = (next + 1) % keys.length));
    };
  };
  return {
    id,
    what,
    reference: ({ TtlCache }) => {
      const cache = new TtlCache({ clock, ttlMs: HOUR_MS, capacity: CAPACITY });
      return run({ get: (key) => cache.get(key), set: (key, ttl) => cache.set(key, 1, ttl) });
    },
    peer: () => {
      const cache = new Peer({ ttl: HOUR_MS, max: CAPACITY, checkAgeOnGet: true });
      return run({ get: (key) => cache.get(key), set: (key, ttl) => cache.set(key, 1, { ttl }) });
    },
  } satisfies Contest<typeof Stub>;
}

export const contests = [
  contest("hits", "500 hits", (cache, i) => cache.get(keys[i % CAPACITY]!)),
  contest("churn", "500 evicting sets with one TTL", (cache, i) => cache.set(keys[i]!, HOUR_MS)),
  contest("jittered", "500 evicting sets with TTLs up to 100 ms apart", (cache, i) =>
    cache.set(keys[i]!, HOUR_MS + ((i * 37) % 100)),
  ),
];
