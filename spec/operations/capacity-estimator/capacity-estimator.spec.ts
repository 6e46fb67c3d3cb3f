/** Properties of `capacity-estimator`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, close, defineSpec, equal, holds, stringify } from "kata/harness";
import type * as Stub from "../../../katas/operations/capacity-estimator/stub.ts";
import {
  borderSizes,
  ordinarySizes,
  products,
  type Size,
  type Sizing,
  sizings,
  workloads,
} from "./inputs.ts";

const DAY = 24 * 60 * 60;
const BLOG = {
  dailyUsers: 1_000,
  actionsPerUserPerDay: 5,
  writeFraction: 0.5,
  bytesPerWrite: 100,
  bytesPerRead: 100,
  retentionDays: 10,
};
const LOAD = { requestsPerSecond: 100, serviceTimeMs: 50, slotsPerServer: 4, maxUtilization: 0.5 };

defineSpec<typeof Stub>("capacity-estimator", ({ estimate, serversNeeded, formatBytes }, check) => {
  const judgeFields = (workload: Stub.Workload, ...fields: (keyof Stub.Estimate)[]): void => {
    const [actual, expected] = [estimate({ ...workload }), perUser(workload)];
    for (const field of fields) {
      holds(Number.isFinite(actual[field]), field, "a finite number", stringify(actual[field]));
      close(actual[field], expected[field] * workload.dailyUsers, field);
    }
  };

  check.property(
    "requests",
    {
      claim: "a day's actions are spread over 86,400 seconds, and only the peak is higher",
      rule: 1,
      points: 19,
    },
    workloads,
    (workload) =>
      judgeFields(workload, "writesPerSecond", "readsPerSecond", "peakRequestsPerSecond"),
  );

  check.property(
    "storage",
    {
      claim: "writes and their media add up to a day's data, which is kept in every copy",
      rule: 2,
      points: 19,
      runs: 100,
    },
    workloads,
    (workload) => judgeFields(workload, "newBytesPerDay", "storedBytes"),
  );

  check.property(
    "bandwidth",
    {
      claim: "one copy of each write comes in, and each read goes out",
      rule: 3,
      points: 17,
      runs: 100,
    },
    workloads,
    (workload) => judgeFields(workload, "ingressBytesPerSecond", "egressBytesPerSecond"),
  );

  const judgeSizing = ({ load, servers }: Sizing): void =>
    equal(serversNeeded({ ...load }), servers, "serversNeeded(load)");

  check.property(
    "servers",
    {
      claim: "the fewest servers that stay within maxUtilization are enough",
      rule: 4,
      points: 20,
      examples: [
        { load: { ...LOAD, requestsPerSecond: 0 }, servers: 0 },
        { load: { ...LOAD, serviceTimeMs: 0 }, servers: 0 },
        { load: { ...LOAD, serviceTimeMs: 2_345 }, servers: 118 },
        // An exact fit in numbers that floating point does not round.
        { load: { ...LOAD, requestsPerSecond: 8, serviceTimeMs: 1_000 }, servers: 4 },
      ],
      once: [
        { load: { ...LOAD, requestsPerSecond: 5.105e9, slotsPerServer: 1e6 }, servers: 511 },
        {
          load: { ...LOAD, requestsPerSecond: 0.001, serviceTimeMs: 4_001_000_000 },
          servers: 2_001,
        },
        { load: { ...LOAD, requestsPerSecond: 0.5, serviceTimeMs: 20 }, servers: 1 },
        { load: { ...LOAD, maxUtilization: 0.000_3 }, servers: 4_167 },
        { load: { ...LOAD, requestsPerSecond: 1e12, slotsPerServer: 2 ** 32 }, servers: 24 },
      ].map((sizing) => fc.constant(sizing)),
    },
    sizings(fc.constantFrom(500, 250, 750, 1, 999)),
    judgeSizing,
  );

  check.property(
    "carries-the-peak",
    {
      claim: "a product gets enough servers for its busiest moment, and not one more",
      rule: [1, 4],
      points: 11,
    },
    products,
    ({ workload, server }) => {
      const requestsPerSecond = estimate({ ...workload }).peakRequestsPerSecond;
      const servers = serversNeeded({ ...server, requestsPerSecond });
      const peak = perUser(workload).peakRequestsPerSecond * workload.dailyUsers;
      const each = server.slotsPerServer * server.maxUtilization * (1_000 / server.serviceTimeMs);
      // Either answer will do this close to an exact fit, which is polish.
      const spare = servers - peak / each;
      holds(
        Number.isInteger(servers) && spare > -0.001 && spare < 1.001,
        `servers for a peak of ${peak.toFixed(2)} requests per second, at ${each.toFixed(2)} each`,
        String(Math.ceil(peak / each)),
        stringify(servers),
      );
    },
  );

  check.property(
    "exact-fit",
    {
      claim: "a rounding error does not cost a server",
      rule: 5,
      points: 3,
      polish: true,
      runs: 300,
    },
    sizings(fc.constant(0)),
    judgeSizing,
  );

  check.property(
    "units",
    {
      claim: "a size is about right, in the largest unit that fits",
      rule: 6,
      points: 1,
      polish: true,
      replaces: "formats",
    },
    ordinarySizes.filter(({ bytes }) => bytes >= 1),
    ({ bytes, base, text }) => {
      judgeRoughly(formatBytes(bytes, base), text, `formatBytes(${bytes}, ${base})`);
      if (base === 1000) judgeRoughly(formatBytes(bytes), text, `formatBytes(${bytes})`);
    },
  );

  const judgeSize = ({ bytes, base, text }: Size): void => {
    equal(withCapitalK(formatBytes(bytes, base)), text, `formatBytes(${bytes}, ${base})`);
    if (base === 1000) equal(withCapitalK(formatBytes(bytes)), text, `formatBytes(${bytes})`);
  };

  check.property(
    "digits",
    {
      claim: "a size has three significant digits",
      rule: 7,
      points: 3,
      polish: true,
      runs: 300,
      examples: [
        { bytes: 0, base: 1000, text: "0 B" },
        { bytes: 0, base: 1024, text: "0 B" },
        { bytes: 1e20, base: 1000, text: "100 EB" },
        { bytes: 1e20, base: 1024, text: "86.7 EiB" },
        { bytes: 2e21, base: 1000, text: "2000 EB" },
        { bytes: 2 ** 71, base: 1024, text: "2048 EiB" },
      ],
    },
    ordinarySizes,
    judgeSize,
  );

  check.vector(
    "next-unit",
    {
      claim: "the next unit begins where the rounded number reaches the base",
      rule: 7,
      points: 2,
      polish: true,
    },
    borderSizes,
    judgeSize,
  );

  check.property(
    "no-surprises",
    {
      claim: "a call changes neither its argument nor an earlier result",
      rule: 9,
      points: 2,
      polish: true,
      runs: 30,
    },
    workloads,
    (workload) => {
      const [lent, load] = [{ ...workload }, { ...LOAD }];
      const first = estimate(lent);
      equal(lent, workload, "the workload after the call");
      const before = { ...first };
      estimate(BLOG);
      equal({ ...first }, before, "the first result after a second call");
      Reflect.set(first, "storedBytes", -1);
      equal({ ...estimate(lent) }, before, "a new result after the caller changed the first");
      serversNeeded(load);
      equal(load, LOAD, "the load after the call");
      load.requestsPerSecond *= 3;
      equal(serversNeeded(load), 8, "serversNeeded(load) after the caller tripled its requests");
      lent.dailyUsers += 1;
      equal(
        { ...estimate(lent) },
        { ...estimate({ ...lent }) },
        "the result after the caller added a user",
      );
    },
  );

  const never = [-1, Number.NaN, Infinity];
  const changes = (ranges: Record<string, number[]>): object[] =>
    Object.entries(ranges).flatMap(([name, more]) =>
      [...never, ...more].map((bad) => ({ [name]: bad })),
    );
  check.refuses(
    "bad-input",
    { claim: "a number outside its range is a RangeError", rule: 8, points: 3, polish: true },
    {
      given: () => ({ estimate, serversNeeded, formatBytes }),
      RangeError: [
        ...changes({
          dailyUsers: [],
          actionsPerUserPerDay: [],
          writeFraction: [1.01],
          bytesPerWrite: [],
          bytesPerRead: [],
          retentionDays: [],
          mediaFraction: [1.01],
          bytesPerMedia: [],
          peakFactor: [0, 0.99],
          replication: [0, 0.99],
        }).map((change) => call("estimate", { ...BLOG, ...change })),
        ...changes({
          requestsPerSecond: [],
          serviceTimeMs: [],
          slotsPerServer: [0, 1.5],
          maxUtilization: [0, 1.01],
        }).map((change) => call("serversNeeded", { ...LOAD, ...change })),
        ...never.map((bytes) => call("formatBytes", bytes)),
      ],
    },
  );
});

/** "KB" and "kB" are both right. */
function withCapitalK(text: string): string {
  return typeof text === "string" ? text.replace(/ kB$/, " KB") : text;
}

/** Accepts any rounding to one decimal place or more, and "KB" for "kB". */
function judgeRoughly(actual: string, expected: string, what: string): void {
  const unitOf = (text: string): string => text.replaceAll(/[^a-z]/gi, "").toLowerCase();
  const number = Number.parseFloat(expected);
  const isNear = Math.abs(Number.parseFloat(actual) - number) <= 0.05 + 0.01 * number;
  holds(
    isNear && unitOf(actual) === unitOf(expected),
    what,
    `about ${expected}`,
    stringify(actual),
  );
}

/** What one user adds, counting plain writes and writes with media apart. */
function perUser(workload: Stub.Workload): Stub.Estimate {
  const { actionsPerUserPerDay: actions, writeFraction, bytesPerWrite, bytesPerRead } = workload;
  const { mediaFraction = 0, bytesPerMedia = 0, peakFactor = 1, replication = 1 } = workload;
  const writes = actions * writeFraction;
  const reads = actions - writes;
  const withMedia = writes * mediaFraction;
  const bytes = (writes - withMedia) * bytesPerWrite + withMedia * (bytesPerWrite + bytesPerMedia);
  return {
    writesPerSecond: writes / DAY,
    readsPerSecond: reads / DAY,
    peakRequestsPerSecond: (peakFactor * (writes + reads)) / DAY,
    ingressBytesPerSecond: bytes / DAY,
    egressBytesPerSecond: (reads * bytesPerRead) / DAY,
    newBytesPerDay: bytes,
    storedBytes: replication * workload.retentionDays * bytes,
  };
}
