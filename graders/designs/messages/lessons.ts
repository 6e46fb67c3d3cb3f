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
  acknowledgments: { chapter: "messaging", heading: "Lost and duplicate messages" },
  queues: { chapter: "messaging", heading: "Queues" },
  partitionOrder: { chapter: "messaging", heading: "Partitions and order" },
  races: { chapter: "transactions", heading: "Lost updates and write skew" },
  atomicity: { chapter: "transactions", heading: "All or nothing" },
  staleCache: { chapter: "caching", heading: "Handling writes" },
  scatter: { chapter: "partitioning", heading: "Queries across shards" },
  failover: { chapter: "replication", heading: "Failover" },
  safeWrites: { chapter: "replication", heading: "When a write is safe" },
  staleReads: { chapter: "replication", heading: "What readers see" },
  conflicts: { chapter: "replication", heading: "Several leaders and conflicts" },
  timeouts: { chapter: "resilience", heading: "Timeouts and deadlines" },
  latency: { chapter: "numbers", heading: "How long things take" },
  uniqueIds: { chapter: "case-studies", heading: "Unique IDs and short links" },
} as const;

export type Lesson = keyof typeof LESSONS;
