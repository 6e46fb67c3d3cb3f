import { ANSWERS } from "../../messages/topics/answers.ts";
import { API } from "../../messages/topics/api.ts";
import { COST } from "../../messages/topics/cost.ts";
import { CRASHES } from "../../messages/topics/crashes.ts";
import { DATA_MODEL } from "../../messages/topics/data-model.ts";
import { FRESHNESS } from "../../messages/topics/freshness.ts";
import { KEYS } from "../../messages/topics/keys.ts";
import { LATENCY } from "../../messages/topics/latency.ts";
import { LOAD } from "../../messages/topics/load.ts";
import { LOOKUPS } from "../../messages/topics/lookups.ts";
import { OUTAGES } from "../../messages/topics/outages.ts";
import { RACES } from "../../messages/topics/races.ts";
import { REQUESTS } from "../../messages/topics/requests.ts";
import { RETRIES } from "../../messages/topics/retries.ts";
import { ROUTING } from "../../messages/topics/routing.ts";
import { SIZES } from "../../messages/topics/sizes.ts";
import { STRUCTURE } from "../../messages/topics/structure.ts";

/** The checks that `fails:` can name in every task, and what each one tests. */
export const GENERAL_CHECKS: Readonly<Record<string, string>> = {
  jobs: "The steps of the background jobs are possible.",
  crash: "A server crashes between two steps.",
  retry: "A request or a message arrives twice.",
  race: "Two requests change the same row at once.",
  timeKey: "No box is partitioned by time.",
  entry: "Requests are spread over the machines that clients call.",
  sizes: "Each box states its machines, shards and replicas.",
  peak: "Every box carries the peak load, and holds its data.",
  zone: "One of three availability zones fails.",
  coldCache: "A cache restarts empty.",
  slowProvider: "The provider becomes slow.",
  machine: "One machine dies.",
  region: "A region dies.",
  regionLag: "Replication between regions lags.",
  latency: "Each request is answered in time.",
  shardKeys: "The partition keys suit the reads and writes.",
  hotKey: "One key gets much of the traffic.",
  cost: "The design is not much more expensive than it needs to be.",
  tables: "The tables hold what the requests need.",
  lookups: "The keys and indexes serve each lookup.",
};

const TOPICS = {
  "The task's own questions and flaws": ANSWERS,
  Requests: REQUESTS,
  Crashes: CRASHES,
  Retries: RETRIES,
  Races: RACES,
  Freshness: FRESHNESS,
  Routing: ROUTING,
  "Partition keys": KEYS,
  Load: LOAD,
  Latency: LATENCY,
  Outages: OUTAGES,
  Cost: COST,
  Sizes: SIZES,
  Structure: STRUCTURE,
  Tables: DATA_MODEL,
  Lookups: LOOKUPS,
  "The API": API,
};

/** The rules that `rule:` can name, by topic. What kata only asks about is not a failure. */
export const RULES_BY_TOPIC: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(TOPICS).map(([topic, messages]) => [
    topic,
    Object.keys(messages).filter((rule) => !rule.startsWith("ask-")),
  ]),
);
