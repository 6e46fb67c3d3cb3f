import { sum } from "../scoring/score.ts";
import { formatQuantity } from "../quantity/format-quantity.ts";
import { type Box, capacityOf } from "../graph/design.ts";
import type { Load } from "./load.ts";
import type { Plan } from "./plan.ts";

export interface Size {
  readonly shards: number;
  readonly copies: number;
}

/** How full a box is, by the resource that runs out first. */
export interface Use {
  readonly resource: "requests" | "workMachines" | "bytes" | "connections" | "waitingCalls";
  /** 1 is all that it can do. */
  readonly share: number;
  /** `30 M connections` */
  readonly demand: () => string;
  /** Whether the demand is that on a single shard. */
  readonly isOnOneShard?: boolean;
}

/** Reads spread over all copies, and writes only over shards. */
export function useOf(box: Box, load: Load, { shards, copies }: Size): Use {
  const capacity = capacityOf(box);
  const { reads = Infinity, writes = reads } = capacity;
  const machines = shards * copies;
  const requests =
    (load.reads / shards + load.shardReads) / copies / reads +
    (load.writes / shards + load.shardWrites) / writes;
  const total = load.reads + load.writes + load.shardReads + load.shardWrites;
  const onOneShard = load.shardReads + load.shardWrites;
  const isOnOneShard = shards > 1 && onOneShard * shards > 2 * total;
  const count = (amount: number): string => formatQuantity(amount, "count");
  const uses: readonly Use[] = [
    {
      resource: "requests",
      share: requests,
      isOnOneShard,
      demand: () =>
        isOnOneShard
          ? `${count(onOneShard)} requests a second for a single shard, which runs`
          : `${count(total)} requests a second`,
    },
    {
      resource: "workMachines",
      share: load.workMachines / machines,
      demand: () => `work for ${count(Math.ceil(load.workMachines))} machines`,
    },
    {
      resource: "bytes",
      share: load.bytes / machines / (capacity.bytesPerSecond ?? Infinity),
      demand: () => formatQuantity(load.bytes, "bandwidth"),
    },
    {
      resource: "connections",
      share: load.connections / machines / (capacity.connections ?? Infinity),
      demand: () => `${count(load.connections)} open connections`,
    },
    {
      resource: "waitingCalls",
      share: load.waitingCalls / machines / (capacity.waitingCalls ?? Infinity),
      demand: () => `${count(load.waitingCalls)} calls that wait for the provider`,
    },
  ];
  return uses.reduce((a, b) => (b.share > a.share ? b : a));
}

export function sizeWithoutZone({ shards, copies }: Size): Size {
  return { shards, copies: Math.max(1, copies - Math.ceil(copies / 3)) };
}

export function bytesIn(plan: Plan, box: Box): number {
  return sum([...plan.heldBy(box).values()]);
}

/** `Redis is at 250%: 500 K requests a second on 2 machines` */
export function describeUse(
  { name, regions = 1 }: Box,
  { share, demand, isOnOneShard }: Use,
  { shards, copies }: Size,
): string {
  const machines = Math.round((isOnOneShard === true ? 1 : shards) * copies);
  return `${name} is at ${percent(share)}: ${demand()} on ${machines.toLocaleString("en")} machine${machines === 1 ? "" : "s"}${regions > 1 ? " in one region" : ""}`;
}

/** By the number of decimals. Making a format takes far longer than using it. */
const formats: Intl.NumberFormat[] = [];

export function percent(share: number): string {
  const isNearEdge = (share > 0 && share < 0.01) || (share > 0.99 && share < 1);
  const decimals = isNearEdge ? 1 : 0;
  formats[decimals] ??= new Intl.NumberFormat("en", { maximumFractionDigits: decimals });
  return `${formats[decimals].format(100 * share)}%`;
}
