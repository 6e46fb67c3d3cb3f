import type { Resource } from "../../calculate/use.ts";
import { count, percent } from "../../quantity/figures.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import type { Message, Messages } from "../../text/message.ts";

export interface Overload {
  readonly box: string;
  /** 1 is all that the box can do. */
  readonly share: number;
  readonly resource: Resource;
  readonly amount: number;
  readonly machines: number;
  /** Whether the amount and the machines are those of one shard. */
  readonly isOnOneShard: boolean;
  readonly isPerRegion: boolean;
}

const DEMANDS: Readonly<Record<Resource, (amount: number) => string>> = {
  requests: (amount) => `${count(amount)} requests a second`,
  workMachines: (amount) => `enough computation to keep ${count(Math.ceil(amount))} machines busy`,
  bytes: (amount) => `${formatQuantity(amount, "bandwidth")} of network traffic`,
  connections: (amount) => `${count(amount)} open connections`,
  waitingCalls: (amount) => `${count(amount)} unanswered calls to the provider at once`,
};

/** `Redis is at 250% of its capacity: it has 2 machines to handle 500 K requests a second.` */
function overloaded(load: Overload): string {
  const { box, share, resource, amount, machines, isOnOneShard, isPerRegion } = load;
  const demand = DEMANDS[resource](amount);
  const size = `${machines.toLocaleString("en")} machine${machines === 1 ? "" : "s"}${isPerRegion ? " in one region" : ""}`;
  return isOnOneShard
    ? `${box} is at ${percent(share)} of its capacity: one of its shards has ${size} to handle ${demand}.`
    : `${box} is at ${percent(share)} of its capacity: it has ${size} to handle ${demand}.`;
}

export const LOAD = {
  "box-overloaded": (load: Overload): Message => ({
    what: overloaded(load),
    why: "Work arrives faster than the box can finish it, so callers wait longer and longer.",
    hint: load.isOnOneShard
      ? "Send this shard less work, or spread the work with another partition key."
      : "Send this box less work, or give it more machines.",
    lesson: "sizing",
  }),
  "store-full": (p: { box: string; bytes: number; roomBytes: number }): Message => ({
    what: `${p.box} is ${percent(p.bytes / p.roomBytes)} full: it must hold ${formatQuantity(p.bytes, "bytes")}, but has room for only ${formatQuantity(p.roomBytes, "bytes")}.`,
    why: "A full store refuses writes.",
    hint: "Add shards. More replicas add no room, because each replica holds all the data of its shard.",
    lesson: "sizing",
  }),
  "provider-overloaded": (p: { box: string; perSecond: number; limit: number }): Message => ({
    what: `${p.box} gets ${count(p.perSecond)} calls a second, but accepts only ${count(p.limit)}.`,
    why: "It refuses the rest.",
    hint: "You cannot add machines to another company's service, so call it less often.",
  }),
  "overloaded-without-zone": (load: Overload): Message => ({
    what: overloaded(load),
    why: "An availability zone (a data center) takes a third of the machines with it when it fails, and the rest must still carry the peak.",
    hint: "Add machines or replicas until the box can lose a third of them.",
    lesson: "sizing",
  }),
  "overloaded-with-all-zones": (p: { box: string }): Message => ({
    what: `${p.box} is overloaded even while all three availability zones (data centers) are running.`,
    why: "It has no spare capacity to take over from a zone that fails.",
    hint: "First give it enough capacity for the normal peak.",
    lesson: "sizing",
  }),
  "overloaded-without-cache": (p: Overload & { cache: string }): Message => ({
    what: `While ${p.cache} is empty, ${overloaded(p)}`,
    why: "Until the cache has filled again, every read that it would have answered reaches this box.",
    hint: "Give this box enough capacity for those reads, or put a second layer of cache in front of it.",
    lesson: "coldCache",
  }),
  "overloaded-by-hot-key": (p: Overload & { request: string }): Message => ({
    what: overloaded(p),
    why: `While one key is hot, “${p.request}” is far busier than at an ordinary peak, and those requests pass through every box on its path.`,
    hint: "Size this box for that traffic, or answer those requests before they reach it.",
    lesson: "hotKey",
  }),
  "overloaded-by-slow-provider": (load: Overload): Message => ({
    what: overloaded(load),
    why: "When the provider is slow, the waiting calls pile up, and leave no room for other users.",
    hint: "Limit the wait with a timeout, or let a worker behind a queue make the call.",
    lesson: "timeouts",
  }),
  "overloaded-without-region": (load: Overload): Message => ({
    what: overloaded(load),
    why: "When a region fails, its users move to the regions that are left.",
    hint: "Give each region enough spare capacity for those users.",
    lesson: "sizing",
  }),
} satisfies Messages;
