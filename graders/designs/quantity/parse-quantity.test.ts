import { describe, expect, test } from "vitest";
import type { Kind } from "./dimension.ts";
import { parseQuantity } from "./parse-quantity.ts";

/** Expected values by hand, in base units; a month is 30 days, a year 365. */
const READ: [text: string, kind: Kind, value: number][] = [
  ["12k", "rate", 12_000],
  ["12K req/s", "rate", 12_000],
  ["12,000 rps", "rate", 12_000],
  ["~12K/s", "rate", 12_000],
  ["≈ 12 K per second", "rate", 12_000],
  ["12Krps", "rate", 12_000],
  ["12_000 requests per sec", "rate", 12_000],
  ["1 billion/day", "rate", 11_574.074074],
  ["100M/month", "rate", 38.580246914],
  ["1B tweets/day", "rate", 11_574.074074],
  ["40 Mbps", "bandwidth", 5e6],
  ["5MBps", "bandwidth", 5e6],
  ["5 MB/s", "bandwidth", 5e6],
  ["40 Mbit/s", "bandwidth", 5e6],
  ["40 Mb/s", "bandwidth", 5e6],
  ["10 TB/day", "bandwidth", 115_740_740.74],
  ["1.5 PiB", "bytes", 1_688_849_860_263_936],
  ["100 bytes", "bytes", 100],
  ["2 million bytes", "bytes", 2e6],
  ["8 bits", "bytes", 1],
  ["1B", "bytes", 1],
  ["1B", "count", 1e9],
  ["1 bn", "count", 1e9],
  ["3.5 T", "count", 3.5e12],
  ["2.5e3", "count", 2500],
  ["200M users", "count", 2e8],
  [".5", "ratio", 0.5],
  ["20%", "ratio", 0.2],
  ["20 %", "ratio", 0.2],
  ["10 years", "duration", 315_360_000],
  ["1 year", "duration", 31_536_000],
  ["30s", "duration", 30],
  ["5 min", "duration", 300],
  ["250 ms", "duration", 0.25],
  ["1.5 months", "duration", 3_888_000],
];

describe("valid quantities", () => {
  test.each(READ)("%s as %s", (text, kind, value) => {
    const read = parseQuantity(text, kind);
    expect(read).toMatchObject({ ok: true });
    expect(read.ok && read.value / value).toBeCloseTo(1, 9);
  });

  test.each<[string, Kind, number, string]>([
    ["35-40 GB", "bytes", 37.5e9, "figure-read-as-midpoint"],
    ["35 to 40 GB", "bytes", 37.5e9, "figure-read-as-midpoint"],
    ["5 mb/s", "bandwidth", 5e6, "figure-read-as-bytes"],
    ["300 Kb", "bytes", 37_500, "figure-read-as-bits"],
    ["18.615 TB", "bytes", 18.615e12, "figure-read-as-decimal"],
  ])("%s as %s, with a note", (text, kind, value, rule) => {
    const read = parseQuantity(text, kind);
    expect(read.ok && read.value / value).toBeCloseTo(1, 9);
    expect(read.ok && read.notes).toMatchObject([{ rule }]);
  });
});

describe("invalid quantities", () => {
  test.each<[string, Kind, string]>([
    ["35 GB/day", "bytes", "figure-is-rate"],
    ["35 GB", "bandwidth", "figure-without-unit"],
    ["12/s", "count", "figure-wrong-dimension"],
    ["12 TB", "rate", "figure-wrong-dimension"],
    ["500", "bytes", "figure-without-unit"],
    ["10", "duration", "figure-without-unit"],
    ["5m", "duration", "figure-ambiguous-m"],
    ["a lot", "bytes", "figure-without-number"],
    ["", "bytes", "figure-without-number"],
    ["-5 MB", "bytes", "figure-negative"],
    ["− 5 MB", "bytes", "figure-negative"],
    ["NaN", "count", "figure-without-number"],
    ["Infinity", "count", "figure-without-number"],
    ["1e400", "count", "formula-not-finite"],
    ["5 foo", "count", "figure-unknown-unit"],
    ["5 GB 6 MB", "bytes", "figure-two-numbers"],
    ["1.2.3", "count", "figure-bad-separators"],
    ["5 constructor", "count", "figure-unknown-unit"],
    ["1".repeat(301), "count", "figure-too-long"],
  ])("%s as %s", (text, kind, rule) => {
    expect(parseQuantity(text, kind)).toMatchObject({ ok: false, reason: { rule } });
  });
});
