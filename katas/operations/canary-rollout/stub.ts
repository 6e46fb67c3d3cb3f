export interface RolloutOptions {
  readonly clock: { now(): number };
  /** One or more percentages, strictly ascending, above 0 and below 100. */
  readonly stages: readonly number[];
  /** The minimum length of a stage. At least 0. */
  readonly bakeMs: number;
  /** At least 1. */
  readonly minRequests: number;
  /** At least 0. A value of 0.01 is one percentage point. */
  readonly maxErrorDelta: number;
  /** At least 0. */
  readonly maxZ: number;
}

/** Integers with 0 <= errors <= requests, tested up to 10^10. */
export interface Counts {
  readonly requests: number;
  readonly errors: number;
}

export class Rollout {
  constructor(options: RolloutOptions) {
    throw new Error("unimplemented: Rollout.constructor");
  }

  /** Takes what each version served since the last tick. Returns the canary's percentage. */
  tick(stable: Counts, canary: Counts): number {
    throw new Error("unimplemented: Rollout.tick");
  }
}

/** Always valid. All but `errorRate` are integers. */
export interface Service {
  /** From 1,000 to 10^7. */
  readonly requestsPerMinute: number;
  /** The share of requests that usually fail, from 0.001 to 0.02. */
  readonly errorRate: number;
  /** How many requests a broken version may fail. At least 1,000. */
  readonly maxFailedRequests: number;
  /** The latest minute in which a slow fault, such as a leak, shows. From 1 to 60. */
  readonly slowFaultMinutes: number;
  /** At least 20, at least 4 × `slowFaultMinutes`, and long enough for 2,000 usual errors. */
  readonly deadlineMinutes: number;
}

export type Plan = Omit<RolloutOptions, "clock">;

export function planRollout(service: Service): Plan {
  throw new Error("unimplemented: planRollout");
}
