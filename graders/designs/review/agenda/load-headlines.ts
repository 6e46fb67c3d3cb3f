import type { Cause } from "../../incidents/incident-messages.ts";
import { count, dollars, duration, percent, seconds } from "../../quantity/figures.ts";
import { capitalized } from "../../text/phrases.ts";
import type { Headline, Headlines, Names } from "./headline.ts";

const inFull = (amount: number): string =>
  amount.toLocaleString("en-US", { maximumSignificantDigits: 3 });
const toppledBy =
  (event: string) =>
  (p: { box: string; share: number }, { isQueueFed }: Names): Headline =>
    isQueueFed
      ? [`${event} puts ${p.box} behind`, `Messages pile up, at ${percent(p.share)} of capacity.`]
      : [`${event} topples ${p.box}`, `The load is ${percent(p.share)} of capacity.`];
const refuses = (p: { box: string; perSecond: number; limit: number }): Headline => [
  `Too many calls reach ${p.box}`,
  `${count(p.perSecond)} arrive each second, and the limit is ${count(p.limit)}.`,
];
const hotKey =
  (calls: "reads" | "writes") =>
  (p: { box: string; data: string; perSecond: number; limit: number }): Headline => [
    `${capitalized(calls)} of \`${p.data}\` swamp ${p.box}`,
    `One hot key gets ${inFull(p.perSecond)} ${calls} a second. The limit for a key is ${inFull(p.limit)}.`,
  ];
const asksAll = (p: { box: string; shards: number }): Headline => [
  `One read asks all of ${p.box}`,
  `Each of the ${p.shards} shards handles every such read.`,
];
const costly = (p: { box: string | undefined; dollarsPerMonth: number }): Headline => [
  "The bill is far too high",
  `It comes to ${dollars(p.dollarsPerMonth)} a month${p.box ? `, with the most waste in ${p.box}` : ""}.`,
];

/** For the findings about load, lost machines, incidents and cost. */
export const LOAD_HEADLINES: Headlines = {
  "box-overloaded": toppledBy("The peak"),
  "store-full": (p) => [
    `The data outgrows ${p.box}`,
    `It comes to ${percent(p.bytes / p.roomBytes)} of what fits.`,
  ],
  "provider-overloaded": refuses,
  "provider-overloaded-by-lost-keys": refuses,
  "overloaded-without-zone": toppledBy("A lost zone"),
  "overloaded-by-lost-keys": toppledBy("A lost zone"),
  "overloaded-without-cache": toppledBy("An empty cache"),
  "overloaded-by-slow-provider": toppledBy("A slow provider"),
  "overloaded-without-region": toppledBy("A lost region"),
  "hot-key-on-one-machine": toppledBy("One hot key"),
  "overloaded-by-hot-key": toppledBy("One hot key"),
  "hot-key-reads": hotKey("reads"),
  "hot-key-writes": hotKey("writes"),
  "hot-row-locked": hotKey("writes"),
  "request-too-slow": (p, n) => [
    `${n.request} is too slow`,
    `It takes ${duration(p.ms)}, and the task allows ${duration(p.limitMs)}.`,
  ],
  "polls-too-seldom": (p) => [
    "Devices hear the news too late",
    `It can take ${seconds(p.delaySeconds)}, and the task allows ${seconds(p.limitSeconds)}.`,
  ],
  "single-machine-stops-request": (p, n) => [
    `One dead machine stops ${n.request}`,
    `Nothing takes over from ${p.box}.`,
  ],
  "single-machine-loses-messages": (p) => [
    "One dead machine loses messages",
    `What waits in ${p.box} dies with it.`,
  ],
  "single-machine-loses-data": (p) => [
    "One dead machine loses data",
    `What is stored in ${p.box} dies with it.`,
  ],
  "single-region-stops-request": (p, n) => [
    `A lost region stops ${n.request}`,
    `Nothing takes over from ${p.box}.`,
  ],
  "single-region-loses-data": (p) => [
    "A lost region loses data",
    `It takes ${p.box} down with it.`,
  ],
  "no-majority-of-regions": (p, n) => [
    `A lost region stops ${n.request}`,
    `Writes to ${p.box} wait for a majority that no longer exists.`,
  ],
  "write-not-replicated": () => [
    "A lost region loses confirmed writes",
    "The callers heard “done”, but no other region has their writes.",
  ],
  "regions-conflict": (p) => [
    "Two regions both win",
    `Each replica of ${p.box} accepts a write to the same row.`,
  ],
  "stale-regional-read": (p, n) => [
    `${n.request} misses the latest write`,
    `The replica of ${p.box} that it reads lags behind.`,
  ],
  "partitioned-by-time": (p) => [
    `One shard of ${p.box} does everything`,
    "All new data lands on it, while the others sit idle.",
  ],
  "hot-shard": (p) => [
    `One shard of ${p.box} runs hot`,
    `It gets ${percent(p.share)} of the traffic of ${p.shards} shards.`,
  ],
  "read-of-all-shards": asksAll,
  "area-on-all-shards": asksAll,
  "unique-key-across-shards": (p) => [
    `A duplicate slips into ${p.box}`,
    "Two writes with the same key reach different shards, and both succeed.",
  ],
  "transaction-across-shards": (p) => [
    "A crash splits a transaction",
    `One shard of ${p.box} commits, and the other does not.`,
  ],
  "recovers-too-late": (p) => ["The trouble outlasts its cause", causeText(p.cause)],
  "loses-too-many-requests": (p) => ["Too many requests are lost", causeText(p.cause)],
  "messages-wait-too-long": (p) => ["Messages wait too long", causeText(p.cause)],
  "too-expensive": costly,
  "too-many-machines": costly,
  "idle-machines": (p) => [
    `Most of ${p.box} sits idle`,
    `The idle machines cost ${dollars(p.wastedDollars)} a month.`,
  ],
  "data-never-read": (p) => [`Nobody reads this from ${p.box}`, "You pay for each write anyway."],
  "box-without-purpose": (p) => [
    `Nothing needs ${p.box}`,
    "You pay for that box and run it anyway.",
  ],
  "boxes-only-forward": () => ["Several boxes only forward", "Each adds delay, and can fail."],
  "too-many-caches": () => ["Caches hide behind caches", "The later ones see few reads."],
  "requests-not-spread": (p) => [
    `One machine of ${p.box} gets everything`,
    "When it dies, its clients have nowhere to go.",
  ],
};

/** What kept a design down, in one short sentence. */
export function causeText({ rule, params }: Cause): string {
  switch (rule) {
    case "retry-storm":
      return `Retries keep ${params.box} overloaded after the trouble is over.`;
    case "works-for-nobody":
      return `Calls whose callers have given up keep ${params.box} busy.`;
    case "down-with-box":
      return `Every request that needs ${params.box} goes down too.`;
    case "spike-overloads":
    case "one-sender-overloads":
      return `The rush loads ${params.box} to ${percent(params.load)} of capacity.`;
    case "misses-overload":
      return `Misses keep ${params.box} too slow to refill the cache.`;
    case "full-of-waiting-calls":
      return `Unanswered calls fill ${params.box}, so other requests wait too.`;
    case "breaker-stays-open":
      return `The trouble is over, but no calls reach ${params.box}.`;
    case "reconnect-storm":
      return `Attempts to connect keep ${params.box} overloaded.`;
    case "backlog-drains":
      return `The backlog of ${params.box} shrinks too slowly.`;
    case "behind-other-messages":
      return `They are stuck in ${params.queue} behind ${count(Math.round(params.messages))} others.`;
    case "devices-still-wait":
      return "The servers are ready, but the devices are still waiting.";
    default:
      return "The design misses the limit that the task sets.";
  }
}
