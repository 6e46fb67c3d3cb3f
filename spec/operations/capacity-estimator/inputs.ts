/** Workloads, loads and sizes for `capacity-estimator`. */
import fc from "fast-check";
import { awkward, inSwarm } from "kata/harness";
import type { Load, Workload } from "../../../katas/operations/capacity-estimator/stub.ts";

const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
const fractions = fc.constantFrom(0.5, 1, 0, 0.1, 0.01, 0.99, 1 / 3);
const factors = fc.constantFrom(2, 1, 3, 1.5, 10);
const sizes = fc.constantFrom(100, 1, 0, 0.5, 280, 4_096, 50_000, 2.5e9);

const roundWorkloads: fc.Arbitrary<Workload> = fc.record(
  {
    dailyUsers: fc.oneof(
      { withCrossShrink: true },
      fc.constantFrom(86_400, 0, 1, 0.5, 1_000, 123_457, 5e7, 3e9),
      awkward.count(1, 5e9),
    ),
    actionsPerUserPerDay: fc.constantFrom(1, 0, 0.1, 5, 40, 2_500),
    writeFraction: fractions,
    bytesPerWrite: sizes,
    bytesPerRead: sizes,
    retentionDays: fc.constantFrom(10, 1, 0, 0.25, 30, 3_650),
    mediaFraction: fractions,
    bytesPerMedia: sizes,
    peakFactor: factors,
    replication: factors,
  },
  {
    requiredKeys: [
      "dailyUsers",
      "actionsPerUserPerDay",
      "writeFraction",
      "bytesPerWrite",
      "bytesPerRead",
      "retentionDays",
    ],
    noNullPrototype: true,
  },
);

/** Any magnitude from a millionth up, whole or not. */
const amounts = fc
  .tuple(awkward.count(1, 1e10), fc.constantFrom(1, 8, 1e3, 1e6))
  .map(([count, divisor]) => count / divisor);
const wideFactors = amounts.map((amount) => 1 + amount);
const wideFractions = awkward.count(0, 100_000).map((count) => count / 100_000);

/** Shrinks to round numbers, so that a failure can be checked by hand. */
export const workloads = inSwarm<Workload>(
  roundWorkloads,
  fc.record(
    {
      dailyUsers: amounts,
      actionsPerUserPerDay: amounts,
      writeFraction: wideFractions,
      bytesPerWrite: amounts,
      bytesPerRead: amounts,
      retentionDays: amounts,
      mediaFraction: wideFractions,
      bytesPerMedia: amounts,
      peakFactor: wideFactors,
      replication: wideFactors,
    },
    { noNullPrototype: true },
  ),
);

interface Product {
  readonly workload: Workload;
  readonly server: Omit<Load, "requestsPerSecond">;
}

/** Products that need fewer than 100,000 servers, in numbers that do not divide evenly. */
export const products: fc.Arbitrary<Product> = fc.record(
  {
    workload: fc.tuple(roundWorkloads, range(1, 300)).map(([workload, size]) => ({
      ...workload,
      dailyUsers: 100_000 * size,
      actionsPerUserPerDay: 7,
    })),
    server: fc.record(
      {
        serviceTimeMs: fc.constantFrom(100, 7.3, 37, 613, 1_700),
        slotsPerServer: awkward.count(2, 500),
        maxUtilization: fc.constantFrom(0.5, 1, 0.37, 0.625, 2 / 3),
      },
      { noNullPrototype: true },
    ),
  },
  { noNullPrototype: true },
);

export interface Sizing {
  readonly load: Load;
  readonly servers: number;
}

/**
 * Starts from the answer: the load fills so many servers exactly, less some thousandths of the last one.
 * Each service time divides a second, so the requests per second are a decimal of five places at most.
 */
export function sizings(spareThousandths: fc.Arbitrary<number>): fc.Arbitrary<Sizing> {
  return fc
    .record({
      servers: fc.oneof({ withCrossShrink: true }, range(1, 30), range(1, 100_000)),
      spare: spareThousandths,
      serviceTimeMs: fc.constantFrom(1_000, 100, 50, 8, 250, 0.5),
      slotsPerServer: fc.oneof({ withCrossShrink: true }, range(1, 8), range(1, 500)),
      percent: fc.constantFrom(100, 50, 70, 60, 30, 85, 35, 57, 1),
    })
    .map(({ servers, spare, serviceTimeMs, slotsPerServer, percent }) => {
      const busy = (1_000 * servers - spare) * slotsPerServer * percent;
      const requestsPerSecond = (busy * (1_000 / serviceTimeMs)) / 100_000;
      const maxUtilization = percent / 100;
      return {
        load: { requestsPerSecond, serviceTimeMs, slotsPerServer, maxUtilization },
        servers,
      };
    });
}

export interface Size {
  readonly bytes: number;
  readonly base: 1000 | 1024;
  readonly text: string;
}

const PREFIXES = ["", "K", "M", "G", "T", "P", "E"];
const bases = fc.constantFrom(1000, 1024);

function sizeOf(value: number, shown: number, power: number, base: Size["base"]): Size {
  const prefix = PREFIXES[power]!;
  const unit = base === 1024 && power > 0 ? `${prefix}iB` : `${prefix}B`;
  return { bytes: value * base ** power, base, text: `${shown} ${unit}` };
}

/** Starts from the answer: three digits, and a size less than half a last digit away from them. */
export const ordinarySizes: fc.Arbitrary<Size> = fc
  .record({
    digits: fc.oneof(
      range(101, 999),
      range(11, 99).map((n) => 10 * n),
      fc.constant(200),
    ),
    divisor: fc.constantFrom(100, 10, 1, 1_000, 100_000),
    off: range(-49, 49),
    power: range(0, 6),
    base: bases,
  })
  .map(({ digits, divisor, off, power, base }) => {
    const value = (100 * digits + off) / (100 * divisor);
    return sizeOf(value, digits / divisor, divisor > 100 ? 0 : power, base);
  })
  .filter(({ bytes }) => bytes <= 1e20);

/** Around the end of every unit, and where a digit is gained. */
export const borderSizes: Size[] = [0, 1, 2, 3, 4, 5].flatMap((power) => [
  ...([1000, 1024] as const).flatMap((base) => [
    sizeOf(1, 1, power + 1, base),
    sizeOf((base - 0.4) / base, 1, power + 1, base),
    sizeOf(base - 0.6, base - 1, power, base),
    sizeOf(9.996, 10, power, base),
    sizeOf(99.96, 100, power, base),
  ]),
  ...[999.6, 1_000, 1_001, 1_013.4].map((value) => sizeOf(value, Math.round(value), power, 1024)),
]);
