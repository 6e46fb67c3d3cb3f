import type { Skill } from "../../../designs/task/skills.ts";

const BY_SYSTEM: Readonly<Record<string, Readonly<Record<string, Skill | undefined>>>> = {
  "ad-click-aggregation": { repair: "queues", hotAd: "partitioning", target: "apis" },
  "collaborative-editor": {
    merge: "races",
    pause: "replication",
    resend: "retries",
    echo: undefined,
  },
  "distributed-cache": {
    staleFill: "caching",
    warmUp: "caching",
    comeback: "caching",
    scan: "caching",
  },
  "file-sync": {
    conflict: "races",
    wrongBytes: undefined,
    news: "queues",
    cleanup: "data-modeling",
  },
  "fraud-detection": {
    training: undefined,
    degraded: "retries",
    blocked: undefined,
    rollout: undefined,
  },
  "global-cdn": { stampede: "caching", refill: "caching", routing: "replication" },
  "hotel-booking": {
    allNights: "races",
    hotelUpdate: "races",
    price: "apis",
    range: "data-modeling",
  },
  "job-scheduler": { silentWorker: "retries", twoOwners: "races", midnight: "bottlenecks" },
  "live-comments": { flood: "bottlenecks", routing: "queues", slow: "queues", own: undefined },
  "llm-inference": { full: "bottlenecks", quota: "races", batch: "bottlenecks", stream: "apis" },
  "log-pipeline": {
    outage: "queues",
    duplicates: "retries",
    flood: "bottlenecks",
    late: "partitioning",
  },
  "metrics-monitoring": {
    restart: "replication",
    cardinality: "bottlenecks",
    percentile: "data-modeling",
    silence: undefined,
  },
  "multi-region-database": {
    cutOff: "replication",
    oldLeader: "replication",
    timeout: "retries",
    moving: "partitioning",
  },
  netflix: { premiere: "caching", slowLine: undefined, brokenUpload: "retries" },
  "notification-service": {
    passing: "queues",
    lateOptOut: "queues",
    noAnswer: "retries",
    queuedOptOut: "queues",
  },
  payments: { timeout: "retries", card: "apis", twoTabs: "races", fees: "partitioning" },
  "photo-sharing": { faraway: "caching", celebrity: "bottlenecks", notReady: "queues" },
  "proximity-service": {
    boundary: "data-modeling",
    density: "data-modeling",
    best: "data-modeling",
    growth: "replication",
  },
  "rate-limiter": {
    outage: "retries",
    runaway: "partitioning",
    burst: undefined,
    tally: undefined,
  },
  recommendations: {
    retrieval: undefined,
    newVideo: undefined,
    newModel: undefined,
    overload: "bottlenecks",
  },
  "search-engine": { slow: "retries", news: "caching", split: "partitioning" },
  "shopping-cart": { region: "replication", merge: "replication", abandoned: "retries" },
  "stock-exchange": { first: "races", failover: "replication", cancel: "races", gap: "queues" },
  "ticket-booking": { latePayment: "races", expiry: "retries" },
  twitter: { celebrity: "bottlenecks", paging: "apis", deleted: "caching" },
  typeahead: { shortPrefix: "data-modeling", trending: undefined, outOfOrder: "races" },
  uber: { twoRides: "races", silence: "retries" },
  "url-shortener": { status: "caching", expired: "caching" },
  "web-crawler": { polite: "partitioning", crash: "queues", trap: undefined, large: undefined },
  whatsapp: { tunnel: "queues", order: "queues" },
};

/** The skill, if any, that each question of our tasks tests, by `<system>.<question>`. */
export const QUESTION_SKILLS: ReadonlyMap<string, Skill | undefined> = new Map(
  Object.entries(BY_SYSTEM).flatMap(([system, questions]) =>
    Object.entries(questions).map(([id, skill]) => [`${system}.${id}`, skill] as const),
  ),
);
