/** Properties of `availability-math`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  close,
  defineSpec,
  equal,
  holds,
  notIntegersIn,
  perform,
  stringify,
} from "kata/harness";
import type * as Stub from "../../../katas/operations/availability-math/stub.ts";
import { partCases } from "./cases.ts";
import { groups, large, type Target, targets, tiny, trees } from "./inputs.ts";
import { naiveUnavailability } from "./model.ts";

const DAY_MS = 86_400_000;
const series = (...parts: Stub.System[]): Stub.System => ({ kind: "series", parts });
const parallel = (...parts: Stub.System[]): Stub.System => ({ kind: "parallel", parts });
const atLeast = (k: number, ...parts: Stub.System[]): Stub.System => ({
  kind: "atLeast",
  k,
  parts,
});
const copies = (n: number, part: number): number[] => Array<number>(n).fill(part);
const copyOf = (system: Stub.System): Stub.System =>
  JSON.parse(JSON.stringify(system)) as Stub.System;

defineSpec<typeof Stub>("availability-math", (subject, check) => {
  const { unavailabilityOf, fromRepairs, replicasNeeded } = subject;

  // By hand: a year of 365 days has 31,536,000 seconds.
  check.vector(
    "time",
    {
      claim: "unavailability is the share of all time that is spent down",
      rule: [1, 2],
      points: 16,
    },
    [
      { asked: call("downtimeMs", 0.001, 365 * DAY_MS), expected: 31_536_000 },
      { asked: call("downtimeMs", 0.0001, 7 * DAY_MS), expected: 60_480 },
      { asked: call("downtimeMs", 0.00001, 10), expected: 0.0001 },
      { asked: call("downtimeMs", 1, 0.5), expected: 0.5 },
      { asked: call("downtimeMs", 0, DAY_MS), expected: 0 },
      { asked: call("downtimeMs", 0.5, 0), expected: 0 },
      { asked: call("fromRepairs", 99, 1), expected: 0.01 },
      { asked: call("fromRepairs", 0.5, 1.5), expected: 0.75 },
      { asked: call("fromRepairs", 999 * DAY_MS, DAY_MS), expected: 0.001 },
      { asked: call("fromRepairs", DAY_MS, 0), expected: 0 },
      { asked: call("fromRepairs", 0.3, 0.1), expected: 0.25 },
      { asked: call("fromRepairs", 7, 42), expected: 6 / 7 },
    ],
    ({ asked, expected }) => roughly(perform(subject, asked), expected, asked.text),
  );

  const judgeSystem = (system: Stub.System): void =>
    roughly(unavailabilityOf(relisted(system)), naiveUnavailability(system), "the unavailability");
  const withExtremes = fc.oneof(large, large, large, fc.constantFrom(0.1, 0.9, 0, 1));

  check.property(
    "series-and-parallel",
    {
      claim: "a series needs all of its parts, and a parallel any one",
      rule: 3,
      points: 22,
      runs: 50,
      once: [series(), parallel()].map((system) => fc.constant(system)),
    },
    groups(["series", "parallel"], withExtremes, 5),
    judgeSystem,
  );

  check.property(
    "quorums",
    {
      claim: "a quorum is down when fewer than k parts are up",
      rule: 4,
      points: 18,
      runs: 50,
      once: [atLeast(0), atLeast(0, 1, 0.5)].map((system) => fc.constant(system)),
    },
    groups(["atLeast"], withExtremes, 6),
    judgeSystem,
  );

  const pair = parallel(0.5, 0.25);
  const deep = Array.from({ length: 9 }).reduce<Stub.System>(
    (inner, _, i) => (i % 2 ? parallel(inner, 0.5) : series(0.25, inner)),
    pair,
  );
  check.property(
    "matches-model",
    {
      claim: "a system's unavailability adds up all combinations of failures that bring it down",
      rule: [3, 4, 5],
      points: 15,
      runs: 60,
      examples: [0.25, series(pair, pair), deep],
      once: [series(), parallel(), atLeast(0)]
        .flatMap((empty) => [series(0.25, empty), parallel(empty, 0.25), atLeast(1, empty, 0.25)])
        .map((system) => fc.constant(system)),
    },
    trees(large),
    judgeSystem,
  );

  check.property(
    "small-numbers",
    { claim: "a tiny unavailability keeps its digits", rule: 6, points: 5, runs: 60, polish: true },
    trees(tiny),
    (system) => {
      near(unavailabilityOf(system), naiveUnavailability(system), "the unavailability");
      near(fromRepairs(1e15, 1), 1e-15, "fromRepairs(1e15, 1)");
    },
  );

  const judgeTarget = ({ replica, target, replicas }: Target): void =>
    equal(replicasNeeded(replica, target), replicas, `replicasNeeded(${replica}, ${target})`);

  check.property(
    "replicas",
    {
      claim: "the fewest replicas that meet the target are enough",
      rule: 7,
      points: 10,
      examples: [
        { replica: 0.1, target: 0.999, replicas: 1 },
        // An exact fit in numbers that floating point does not round.
        { replica: 0.5, target: 0.25, replicas: 2 },
        // 0.99^999 is 4.36e-5, and 0.99^1000 is 4.32e-5.
        { replica: 0.99, target: 4.34e-5, replicas: 1_000 },
      ],
    },
    targets(1_002, 998).filter(({ target }) => target >= 1e-6),
    judgeTarget,
  );

  check.property(
    "exact-fit",
    {
      claim: "a rounding error neither adds nor saves a replica",
      rule: 6,
      points: 3,
      once: [
        { replica: 0.1, target: 2e-20, replicas: 20 },
        { replica: 1e-9, target: 0.9985e-18, replicas: 3 },
      ].map((target) => fc.constant(target)),
      runs: 200,
      polish: true,
    },
    targets(1_002, 998, 1_000, 1_000),
    judgeTarget,
  );

  check.property(
    "no-surprises",
    {
      claim: "a system is only read, and read again each time",
      rule: 9,
      points: 2,
      polish: true,
      runs: 40,
    },
    trees(large),
    (system) => {
      const parts = [copyOf(system), 0.25];
      const lent: Stub.System = { kind: "parallel", parts };
      const before = unavailabilityOf(lent);
      equal(lent, parallel(system, 0.25), "parallel(system, 0.25) after the call");
      parts[1] = 0.5;
      near(unavailabilityOf(lent), 2 * before, "the answer after the caller changed 0.25 to 0.5");
    },
  );

  const never = [-0.01, Number.NaN, Infinity];
  const notShares = [...never, 1.01];
  check.refuses(
    "bad-input",
    { claim: "a number outside its range is a RangeError", rule: 8, points: 3, polish: true },
    {
      given: () => subject,
      RangeError: [
        ...notShares.map((bad) => call("downtimeMs", bad, 1_000)),
        ...never.map((bad) => call("downtimeMs", 0.5, bad)),
        ...[...never, 0].map((bad) => call("fromRepairs", bad, 1)),
        ...never.map((bad) => call("fromRepairs", 1, bad)),
        ...[
          ...notShares.flatMap((bad) => [
            bad,
            series(1, bad),
            parallel(0, series(bad)),
            atLeast(0, bad),
          ]),
          ...notIntegersIn(0, 2).map((k) => series(atLeast(k, 0.5, 0.5))),
        ].map((system) => call("unavailabilityOf", system)),
        ...[0, ...notShares, 1].flatMap((bad) => [
          call("replicasNeeded", bad, 0.5),
          call("replicasNeeded", 0.5, bad),
        ]),
      ],
    },
  );

  check.vector(
    "many-parts",
    {
      claim: "hundreds of parts are handled without trying every combination",
      rule: [5, 10],
      points: 6,
      cases: partCases({ unavailabilityOf }),
    },
    [
      // Among an odd number of coin tosses, a majority of heads is as likely as one of tails.
      { kind: "atLeast", k: 151, parts: 301, each: 0.5, expected: 0.5 },
      { kind: "atLeast", k: 2, parts: 500, each: 0.999, expected: 1.499 * 0.999 ** 499 },
      { kind: "parallel", parts: 500, each: 0.999, expected: 0.999 ** 500 },
      { kind: "series", parts: 500, each: 0.001, expected: 1 - 0.999 ** 500 },
    ],
    ({ parts, each, expected, ...group }) => {
      const system = { ...group, parts: copies(parts, each) } as Stub.System;
      roughly(unavailabilityOf(system), expected, "the unavailability");
    },
  );
});

/** A copy in which equal parts are one object. */
function relisted(system: Stub.System, made = new Map<string, Stub.System>()): Stub.System {
  if (typeof system === "number") return system;
  const key = JSON.stringify(system);
  if (!made.has(key))
    made.set(key, { ...system, parts: system.parts.map((part) => relisted(part, made)) });
  return made.get(key)!;
}

/** Leaves room for the digits that are lost by subtracting from 1. */
function roughly(actual: unknown, expected: number, what: string): void {
  holds(Number.isFinite(actual), what, String(expected), stringify(actual));
  close(actual as number, expected, what);
}

/** The harness's `close` takes everything below 1e-12 for 0. */
function near(actual: unknown, expected: number, what: string): void {
  const isNear = typeof actual === "number" && Math.abs(actual - expected) <= 1e-9 * expected;
  holds(isNear, what, String(Number(expected.toPrecision(12))), stringify(actual));
}
