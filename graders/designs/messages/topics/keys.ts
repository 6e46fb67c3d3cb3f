import { CAPACITIES } from "../../task/capacities.ts";
import { count, percent } from "../../quantity/figures.ts";
import type { Message, Messages } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";

export interface HotKey {
  readonly box: string;
  readonly data: string;
  readonly perSecond: number;
  readonly limit: number;
}

export interface ShardedData {
  readonly box: string;
  readonly data: string;
  readonly key: string;
  readonly shards: number;
}

const ONE_SHARD = "A key lives on a single shard, so adding shards does not help.";
/** Said beside that figure, so that nobody quotes it in an interview for Cassandra. */
const FROM_DYNAMODB = "For a key-value store, kata assumes DynamoDB's limit.";

export const KEYS = {
  "hot-key-reads": (p: HotKey): Message => ({
    what: `The most popular key in \`${p.data}\` is read ${count(p.perSecond)} times a second, but ${p.box} can serve only ${count(p.limit)} reads a second for any one key.`,
    why: p.limit === CAPACITIES.kv.keyReads ? FROM_DYNAMODB : undefined,
    hint: `${ONE_SHARD} Put a cache in front, so that most of these reads never get here.`,
    lesson: "hotKey",
    action: {
      app: "To insert a read from a cache, select the step above this step, and then draw an arrow to the cache.",
    },
  }),
  "hot-key-writes": (p: HotKey): Message => ({
    what: `The most popular key in \`${p.data}\` is written ${count(p.perSecond)} times a second, but ${p.box} can take only ${count(p.limit)} writes a second for any one key.`,
    why: p.limit === CAPACITIES.kv.keyWrites ? FROM_DYNAMODB : undefined,
    hint: `${ONE_SHARD} Collect the writes and store them in batches, or spread them over several rows.`,
    lesson: "hotKey",
    action: { app: "To write in batches, select the step, and enter a time under “Runs every”." },
  }),
  "hot-shard": (p: ShardedData & { share: number }): Message => ({
    what: `${p.box} partitions \`${p.data}\` by \`${p.key}\`, so one of its ${p.shards} shards gets ${percent(p.share)} of the traffic.`,
    why: "That shard is overloaded while the others sit idle.",
    hint: "Pick a partition key that has many different values, none of them much busier than the rest.",
    lesson: "shardKey",
  }),
  "read-of-all-shards": (p: ShardedData & { request: string }): Message => ({
    what: `${p.box} partitions \`${p.data}\` by \`${p.key}\`. That key does not tell ${theRequest(p.request)} where to look, so it has to ask all ${p.shards} shards.`,
    why: "Every shard then handles every one of these reads, so adding shards does not help.",
    hint: "Pick a partition key whose value this request knows before it reads.",
    lesson: "scatter",
  }),
  "hot-partition": (p: {
    queue: string;
    key: string;
    consumer: string;
    perSecond: number;
    limit: number;
  }): Message => ({
    what: `${p.queue} is partitioned by \`${p.key}\`, so its busiest partition gets ${count(p.perSecond)} messages a second. A single machine of ${p.consumer} reads that partition, and it can process only ${count(p.limit)} a second.`,
    why: "That partition falls further and further behind.",
    hint: "Partition by a key that spreads more evenly, or spread the busiest key over several partitions.",
    lesson: "partitionOrder",
  }),
  "partitioned-by-time": (p: { box: string }): Message => ({
    what: `${p.box} is partitioned by time, so all new data goes to the same partition.`,
    why: "That partition is overloaded while the others sit idle.",
    hint: "Pick a partition key that has many different values in use at any moment.",
    lesson: "shardKey",
  }),
} satisfies Messages;
