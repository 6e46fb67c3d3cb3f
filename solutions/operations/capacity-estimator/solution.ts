import type {
  Estimate,
  Load,
  Workload,
} from "../../../katas/operations/capacity-estimator/stub.ts";

const SECONDS_PER_DAY = 86_400;
/** Larger than any rounding error, and smaller than any real need. */
const SLACK = 1e-9;
const UNITS = {
  1000: ["B", "KB", "MB", "GB", "TB", "PB", "EB"],
  1024: ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"],
};

/*
 * Idea: everything follows from writes and reads per day. Numbers stay unrounded until they are
 * formatted, and each name carries its unit.
 *
 * Cost: O(1).
 */
export function estimate(workload: Workload): Estimate {
  const { dailyUsers, actionsPerUserPerDay, writeFraction } = workload;
  const { bytesPerWrite, bytesPerRead, retentionDays } = workload;
  const { mediaFraction = 0, bytesPerMedia = 0, peakFactor = 1, replication = 1 } = workload;
  requireRange({ dailyUsers, actionsPerUserPerDay, retentionDays }, 0);
  requireRange({ bytesPerWrite, bytesPerRead, bytesPerMedia }, 0);
  requireRange({ writeFraction, mediaFraction }, 0, 1);
  requireRange({ peakFactor, replication }, 1);

  const actionsPerDay = dailyUsers * actionsPerUserPerDay;
  const writesPerDay = actionsPerDay * writeFraction;
  const readsPerDay = actionsPerDay * (1 - writeFraction);
  const newBytesPerDay = writesPerDay * (bytesPerWrite + mediaFraction * bytesPerMedia);
  return {
    writesPerSecond: writesPerDay / SECONDS_PER_DAY,
    readsPerSecond: readsPerDay / SECONDS_PER_DAY,
    peakRequestsPerSecond: (actionsPerDay / SECONDS_PER_DAY) * peakFactor,
    ingressBytesPerSecond: newBytesPerDay / SECONDS_PER_DAY,
    egressBytesPerSecond: (readsPerDay * bytesPerRead) / SECONDS_PER_DAY,
    newBytesPerDay,
    storedBytes: newBytesPerDay * retentionDays * replication,
  };
}

export function serversNeeded(load: Load): number {
  const { requestsPerSecond, serviceTimeMs, slotsPerServer, maxUtilization } = load;
  requireRange({ requestsPerSecond, serviceTimeMs }, 0);
  requireRange({ slotsPerServer }, 1);
  if (!Number.isInteger(slotsPerServer)) throw new RangeError("slotsPerServer must be an integer");
  requireRange({ maxUtilization }, Number.MIN_VALUE, 1);

  const busySlots = (requestsPerSecond * serviceTimeMs) / 1_000;
  const servers = busySlots / (slotsPerServer * maxUtilization);
  return Math.ceil(servers * (1 - SLACK));
}

export function formatBytes(bytes: number, base: 1000 | 1024 = 1000): string {
  requireRange({ bytes }, 0);
  const units = UNITS[base];
  let [value, unit] = [bytes, 0];
  while (rounded(value) >= base && unit < units.length - 1) {
    value /= base;
    unit += 1;
  }
  return `${rounded(value)} ${units[unit]}`;
}

function rounded(value: number): number {
  return value >= 1_000 ? Math.round(value) : Number(value.toPrecision(3));
}

function requireRange(numbers: Record<string, number>, min: number, max = Infinity): void {
  for (const [name, value] of Object.entries(numbers)) {
    if (!Number.isFinite(value) || value < min || value > max) {
      throw new RangeError(`${name} must be a finite number from ${min} to ${max}, got ${value}`);
    }
  }
}
