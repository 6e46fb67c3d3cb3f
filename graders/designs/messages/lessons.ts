/** The sections of lessons that messages refer to. */
export const LESSONS = {
  objectStore: { chapter: "storage", heading: "Block, file and object storage" },
  cdn: { chapter: "networking", heading: "CDNs" },
  cache: { chapter: "caching", heading: "Hits, misses and size" },
  prepare: { chapter: "case-studies", heading: "Feeds and fan-out" },
  coldCache: { chapter: "caching", heading: "When the cache fails" },
  sizing: { chapter: "numbers", heading: "From load to servers" },
  shardKey: { chapter: "partitioning", heading: "Choosing a shard key" },
  hotKey: { chapter: "partitioning", heading: "Hot keys" },
  outbox: { chapter: "messaging", heading: "The outbox" },
  retries: { chapter: "transactions", heading: "Retries and idempotency keys" },
} as const;

export type Lesson = keyof typeof LESSONS;
