/** Every number is finite and at least 0, and need not be whole. */
export interface Workload {
  readonly dailyUsers: number;
  readonly actionsPerUserPerDay: number;
  /** The share of actions that are writes, 0 to 1. The others are reads. */
  readonly writeFraction: number;
  readonly bytesPerWrite: number;
  readonly bytesPerRead: number;
  readonly retentionDays: number;
  /** The share of writes that also upload a photo or video, 0 to 1. Default 0. */
  readonly mediaFraction?: number;
  /** Default 0. */
  readonly bytesPerMedia?: number;
  /** How many times busier than average the busiest moment is. At least 1, default 1. */
  readonly peakFactor?: number;
  /** How many copies of the data are stored. At least 1, default 1. */
  readonly replication?: number;
}

export interface Estimate {
  writesPerSecond: number;
  readsPerSecond: number;
  peakRequestsPerSecond: number;
  ingressBytesPerSecond: number;
  egressBytesPerSecond: number;
  newBytesPerDay: number;
  storedBytes: number;
}

/** Every number is finite. */
export interface Load {
  /** At least 0. */
  readonly requestsPerSecond: number;
  /** How long one request takes. At least 0. */
  readonly serviceTimeMs: number;
  /** How many requests one server can work on at once. An integer from 1. */
  readonly slotsPerServer: number;
  /** The share of slots that may be busy on average. Above 0, at most 1. */
  readonly maxUtilization: number;
}

export function estimate(workload: Workload): Estimate {
  throw new Error("unimplemented: estimate");
}

export function serversNeeded(load: Load): number {
  throw new Error("unimplemented: serversNeeded");
}

/** Polish. `bytes` is finite and at least 0. `base` defaults to 1000. */
export function formatBytes(bytes: number, base?: 1000 | 1024): string {
  throw new Error("unimplemented: formatBytes");
}
