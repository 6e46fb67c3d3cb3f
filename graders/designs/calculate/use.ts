import { type Box, capacityOf } from "../design/design.ts";
import { sum } from "../quantity/score.ts";
import type { Blueprint } from "./blueprint.ts";
import type { Load } from "./load.ts";

export interface Size {
  readonly shards: number;
  readonly copies: number;
}

/** What a box can run out of. */
export type Resource = "requests" | "workMachines" | "bytes" | "connections" | "waitingCalls";

/** How full a box is, by the resource that runs out first. */
export interface Use {
  readonly resource: Resource;
  /** 1 is all that it can do. */
  readonly share: number;
  /** How much of the resource is asked for. */
  readonly amount: number;
  /** Whether the amount is that of a single shard. */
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

  const uses: readonly Use[] = [
    {
      resource: "requests",
      share: requests,
      isOnOneShard,
      amount: isOnOneShard ? onOneShard : total,
    },
    {
      resource: "workMachines",
      share: load.workMachines / machines,
      amount: load.workMachines,
    },
    {
      resource: "bytes",
      share: load.bytes / machines / (capacity.bytesPerSecond ?? Infinity),
      amount: load.bytes,
    },
    {
      resource: "connections",
      share: load.connections / machines / (capacity.connections ?? Infinity),
      amount: load.connections,
    },
    {
      resource: "waitingCalls",
      share: load.waitingCalls / machines / (capacity.waitingCalls ?? Infinity),
      amount: load.waitingCalls,
    },
  ];
  return uses.reduce((a, b) => (b.share > a.share ? b : a));
}

export function sizeWithoutZone({ shards, copies }: Size): Size {
  return { shards, copies: Math.max(1, copies - Math.ceil(copies / 3)) };
}

export function bytesIn(blueprint: Blueprint, box: Box): number {
  return sum([...blueprint.heldBy(box).values()]);
}
