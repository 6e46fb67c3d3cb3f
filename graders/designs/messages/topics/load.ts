import { count, percent } from "../../quantity/figures.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import type { Message, Messages } from "../message.ts";

/** What a box can run out of. */
export type Resource = "requests" | "workMachines" | "bytes" | "connections" | "waitingCalls";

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
  workMachines: (amount) => `work for ${count(Math.ceil(amount))} machines`,
  bytes: (amount) => formatQuantity(amount, "bandwidth"),
  connections: (amount) => `${count(amount)} open connections`,
  waitingCalls: (amount) => `${count(amount)} calls that wait for the provider`,
};

/** `Redis is at 250%: 500 K requests a second on 2 machines.` */
function overloaded(load: Overload): string {
  const { box, share, resource, amount, machines, isOnOneShard, isPerRegion } = load;
  const demand = DEMANDS[resource](amount);
  const size = `${machines.toLocaleString("en")} machine${machines === 1 ? "" : "s"}${isPerRegion ? " in one region" : ""}`;
  return isOnOneShard
    ? `${box} is at ${percent(share)}: ${demand} for a single shard, which runs on ${size}.`
    : `${box} is at ${percent(share)}: ${demand} on ${size}.`;
}

export const LOAD = {
  "box-overloaded": (load: Overload): Message => ({
    what: overloaded(load),
    why: "Work arrives faster than it is done, so the wait keeps growing.",
    hint: "Send this box less work, or give it more machines.",
    lesson: "sizing",
  }),
  "store-full": (p: { box: string; bytes: number; roomBytes: number }): Message => ({
    what: `${p.box} is ${percent(p.bytes / p.roomBytes)} full: it must hold ${formatQuantity(p.bytes, "bytes")}, and has room for ${formatQuantity(p.roomBytes, "bytes")}.`,
    why: "A full store refuses writes.",
    hint: "Only more shards add room, since every copy holds its whole shard.",
    lesson: "sizing",
  }),
  "provider-overloaded": (p: { box: string; perSecond: number; limit: number }): Message => ({
    what: `${p.box} gets ${count(p.perSecond)} calls a second, and can take ${count(p.limit)}.`,
    why: "It refuses the rest.",
    hint: "The provider cannot grow, so call it less often.",
  }),
  "overloaded-without-zone": (load: Overload): Message => ({
    what: overloaded(load),
    why: "A third of the machines can fail at once, and the rest must carry the peak.",
    hint: "Add machines or copies until the box has that much room to spare.",
    lesson: "sizing",
  }),
  "overloaded-with-all-zones": (p: { box: string }): Message => ({
    what: `${p.box} is over its limit even while all three zones (data centers) are running.`,
    why: "It has no room for the load of a zone that fails.",
    hint: "Make it carry the peak first.",
    lesson: "sizing",
  }),
  "overloaded-without-cache": (p: Overload & { cache: string }): Message => ({
    what: `Without ${p.cache}, ${overloaded(p)}`,
    why: "Until the cache has filled again, all its reads reach this box.",
    hint: "Give this box room for those reads, or put a second layer of cache before it.",
    lesson: "coldCache",
  }),
  "overloaded-by-slow-provider": (load: Overload): Message => ({
    what: overloaded(load),
    why: "While it waits for the provider, it cannot serve other users.",
    hint: "Limit the wait with a timeout, or let a worker behind a queue make the call.",
    lesson: "timeouts",
  }),
  "overloaded-without-region": (load: Overload): Message => ({
    what: overloaded(load),
    why: "The users of a lost region move to the regions that are left.",
    hint: "Give each region room for those users.",
    lesson: "sizing",
  }),
} satisfies Messages;
