/** The sections that the board refers to: chapter, and heading. */
export const LESSONS = {
  objectStore: ["storage", "Block, file and object storage"],
  cdn: ["networking", "CDNs"],
  cache: ["caching", "Hits, misses and size"],
  prepare: ["case-studies", "Feeds and fan-out"],
  coldCache: ["caching", "When the cache fails"],
  sizing: ["numbers", "From load to servers"],
  shardKey: ["partitioning", "Choosing a shard key"],
  hotKey: ["partitioning", "Hot keys"],
  outbox: ["messaging", "The outbox"],
  retries: ["transactions", "Retries and idempotency keys"],
} as const;

/** What to try, and where to read up on it. */
export interface Idea {
  readonly idea?: string | undefined;
  readonly lesson?: keyof typeof LESSONS | undefined;
}
