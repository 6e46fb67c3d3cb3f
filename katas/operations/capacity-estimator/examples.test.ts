import { expect, test } from "vitest";
import { estimate, formatBytes, serversNeeded } from "./stub.ts";

// 864,000 actions a day are 10 per second.
const blog = {
  dailyUsers: 86_400,
  actionsPerUserPerDay: 10,
  writeFraction: 0.25,
  bytesPerWrite: 100,
  bytesPerRead: 1_000,
  retentionDays: 10,
};

test("turns daily users into requests per second", () => {
  const result = estimate({ ...blog, peakFactor: 3 });
  expect(result.writesPerSecond).toBeCloseTo(2.5);
  expect(result.readsPerSecond).toBeCloseTo(7.5);
  expect(result.peakRequestsPerSecond).toBeCloseTo(30);
});

test("adds up storage and bandwidth", () => {
  const result = estimate({ ...blog, mediaFraction: 0.5, bytesPerMedia: 1_800, replication: 3 });
  expect(result.newBytesPerDay).toBeCloseTo(216_000_000);
  expect(result.storedBytes).toBeCloseTo(6_480_000_000);
  expect(result.ingressBytesPerSecond).toBeCloseTo(2_500);
  expect(result.egressBytesPerSecond).toBeCloseTo(7_500);
});

test("rounds servers up, but not when they fit exactly", () => {
  const load = {
    requestsPerSecond: 2_000,
    serviceTimeMs: 50,
    slotsPerServer: 16,
    maxUtilization: 0.5,
  };
  expect(serversNeeded(load)).toBe(13);
  expect(serversNeeded({ ...load, requestsPerSecond: 80, serviceTimeMs: 1_000 })).toBe(10);
});

test("polish: formats bytes with three significant digits", () => {
  expect(["123 KB", "123 kB"]).toContain(formatBytes(123_456));
  expect(formatBytes(999_999)).toBe("1 MB");
  expect(formatBytes(1_013, 1024)).toBe("1013 B");
});

test("polish: refuses numbers that make no sense", () => {
  expect(() => estimate({ ...blog, writeFraction: 25 })).toThrow(RangeError);
  expect(() => formatBytes(Number.NaN)).toThrow(RangeError);
});
