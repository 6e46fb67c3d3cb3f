import type { BoxKind, Capacity, Prices } from "../capacities.ts";

/**
 * One state of the rules, thresholds and capacities. A sheet is graded by the edition that it was begun
 * with, so that a stricter rule never lowers a stored grade.
 */
export interface Edition {
  readonly number: number;
  readonly thresholds: Thresholds;
  readonly capacities: Readonly<Record<BoxKind, Capacity>>;
  readonly prices: Prices;
}

/** Each number is a multiple of a limit. */
export interface Thresholds {
  /** A box or provider that is loaded or filled beyond this fails the design. Over 1, it costs points. */
  readonly overload: number;
  /** The same for a vital hot key, or for the busiest partition of a queue. */
  readonly hotKey: number;
  /** The same for a request's latency, or for a device's poll. */
  readonly latency: number;
  /** A step or a source of data that is later than this fails the design. */
  readonly delay: number;
  /** A shard that gets more than this times its even share costs points. */
  readonly hotShard: number;
  /** A box that is loaded beyond this while a cache is empty costs points. */
  readonly emptyCache: number;
  /** Not a multiple: a core request that needlessly asks more shards than this fails the design. */
  readonly scatteredShards: number;
  readonly costForPoints: CostAllowance;
  readonly costForPass: CostAllowance;
}

/**
 * What a design may cost beyond ours: a multiple of what ours had a choice about, and a sum that keeps a
 * small system from failing over a few spare machines.
 */
export interface CostAllowance {
  readonly times: number;
  readonly dollars: number;
}

/** What an edition changes from the one before. A new rule states its edition in rules/rule-list.ts. */
export interface EditionChanges {
  readonly thresholds?: Partial<Thresholds>;
  readonly capacities?: Readonly<Partial<Record<BoxKind, Capacity>>>;
  /** The template of a sheet states the prices of traffic, so change it too. */
  readonly prices?: Partial<Prices>;
}
