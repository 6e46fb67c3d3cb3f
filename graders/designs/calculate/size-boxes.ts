import {
  TARGET_FULLNESS,
  TARGET_USE,
  roundUp,
  serversFor,
  targetUse,
} from "../definition/headroom.ts";
import { type Box, capacityOf } from "../graph/design.ts";
import { type Load, type Loads, loadsOf } from "./load.ts";
import type { Plan } from "./plan.ts";
import { type Size, bytesIn, useOf } from "./use.ts";

const ZONES = 3;

/** The loads of the events that a design is sized for. */
export interface EventLoads {
  readonly peak: Loads;
  readonly slowProvider: Loads | undefined;
  readonly lostRegion: Loads | undefined;
  /** At average load, for each cache that has a fallback. */
  readonly emptyCaches: ReadonlyMap<Box, Loads>;
}

/** A design has few caches. More than these are not emptied, so that time stays linear. */
const MAX_EMPTIED_CACHES = 8;

export function eventLoadsOf(plan: Plan): EventLoads {
  const hops = plan.routes.flatMap((route) => route.hops);
  const cached = hops.filter(
    (hop) => hop.to.kind === "cache" && plan.fallbackOf(hop) !== undefined,
  );
  const caches = [...new Set(cached.map(({ to }) => to))].slice(0, MAX_EMPTIED_CACHES);
  const isSlow = plan.task.provider?.slow !== undefined;
  return {
    peak: loadsOf(plan),
    slowProvider: isSlow ? loadsOf(plan, { isProviderSlow: true }) : undefined,
    lostRegion: plan.task.regions && loadsOf(plan, { isRegionLost: true }),
    emptyCaches: new Map(
      caches.map((box) => [box, loadsOf(plan, { isAverage: true, emptyCache: box })]),
    ),
  };
}

/** The size of each box that has machines: as stated, and otherwise enough for every event. */
export function sizeBoxes(
  plan: Plan,
  { peak, slowProvider, lostRegion, emptyCaches }: EventLoads,
): Map<Box, Size> {
  const priced = plan.design.boxes.filter((box) => capacityOf(box).dollarsPerMonth !== undefined);
  return new Map(
    priced.map((box) => {
      const targets = [
        [peak, peakTarget(box)] as const,
        [slowProvider, 0.9] as const,
        [lostRegion, 0.9] as const,
        ...[...emptyCaches.values()].map((loads) => [loads, 1.8] as const),
      ];
      const sizes = targets.flatMap(([loads, target]) => {
        const load = loads?.get(box);
        return load === undefined ? [] : [sizeFor(plan, box, load, target)];
      });
      const largest = (part: keyof Size): number => Math.max(...sizes.map((size) => size[part]));
      return [box, { shards: largest("shards"), copies: largest("copies") }];
    }),
  );
}

export function peakTarget(box: Box): number {
  return targetUse(box.copies ?? capacityOf(box).copies);
}

/** The part of a target that is left for the load that spreads over the shards. */
export function spreadTarget({ shardReads, shardWrites }: Load, target: number): number {
  return shardReads + shardWrites > 0 ? Math.min(target, TARGET_USE) / 2 : target;
}

function sizeFor(plan: Plan, box: Box, load: Load, target: number): Size {
  const { copies: usualCopies, bytes = Infinity, reads = Infinity } = capacityOf(box);
  if (usualCopies === undefined) {
    const { share } = useOf(box, load, { shards: 1, copies: 1 });
    return { shards: 1, copies: box.copies ?? serversFor(share, target) };
  }
  // What reaches every shard needs copies. It gets half of the target, and the shards take the rest.
  const part = spreadTarget(load, target);
  const copies =
    box.copies ?? Math.max(usualCopies, Math.ceil(load.shardReads / reads / (target - part || 1)));
  const spread = useOf(box, { ...load, shardReads: 0, shardWrites: 0 }, { shards: 1, copies });
  const needed = Math.max(1, spread.share / part, bytesIn(plan, box) / bytes / TARGET_FULLNESS);
  const shards = box.shards ?? roundUp(needed);
  // Where the data has set the shards, they leave more of the target to the copies.
  const fewest = Math.max(usualCopies, copiesFor(box, load, shards, Math.max(target, TARGET_USE)));
  return { shards, copies: box.copies ?? Math.min(copies, fewest) };
}

/** As many in each zone. Every copy takes all writes, and the reads share the room that is left. */
function copiesFor(box: Box, load: Load, shards: number, target: number): number {
  const size = { shards, copies: 1 };
  const writing = useOf(box, { ...load, reads: 0, shardReads: 0, bytes: 0 }, size).share;
  const reading = useOf(box, { ...load, writes: 0, shardWrites: 0 }, size).share;
  return writing < target ? ZONES * Math.ceil(reading / (target - writing) / ZONES) : Infinity;
}
