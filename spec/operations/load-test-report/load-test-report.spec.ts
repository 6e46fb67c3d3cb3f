/** Judges `load-test-report` by the rules in katas/operations/load-test-report/README.md. */
import fc from "fast-check";
import { awkward, call, close, defineSpec, equal, inSwarm } from "kata/harness";
import type * as Stub from "../../../katas/operations/load-test-report/stub.ts";

const took = (endMs: number, ok = true): Stub.Sample => ({ dueMs: 0, sentMs: 0, endMs, ok });
const ascending = (values: readonly number[]): number[] => values.toSorted((a, b) => a - b);

/** Rule 1, by counting. */
function percentilesOf(values: readonly number[]): Stub.Percentiles {
  const at = (perMille: number): number =>
    Math.min(
      ...[...new Set(values)].filter(
        (value) =>
          1_000 * values.filter((other) => other <= value).length >= perMille * values.length,
      ),
    );
  return { p50: at(500), p99: at(990), p999: at(999) };
}

const samples = fc
  .tuple(
    inSwarm<number>(fc.constantFrom(0, 1.7e12), fc.constantFrom(-1e12, -60, 2 ** 31 - 9)),
    fc.array(
      fc.tuple(
        fc.nat(50),
        inSwarm(fc.nat(20), awkward.timeMs(0, 1e10)),
        inSwarm(fc.nat(120), awkward.timeMs(0, 1e10)),
        fc.nat(4),
      ),
      { minLength: 1 },
    ),
  )
  .map(([epochMs, rows]) =>
    rows.map(([atMs, waitMs, workMs, luck]) => {
      const dueMs = epochMs + atMs;
      return { dueMs, sentMs: dueMs + waitMs, endMs: dueMs + waitMs + workMs + 1, ok: luck < 4 };
    }),
  );

const runs = fc.uniqueArray(
  fc.record({
    ratePerSecond: inSwarm<number>(
      fc.constantFrom(50, 100, 200, 1_000),
      awkward.count(1, 1e6).map((n) => n / 2),
    ),
    failed: fc.nat(1),
    sentLate: fc.nat(2),
  }),
  { selector: (run) => run.ratePerSecond, maxLength: 4 },
);

defineSpec<typeof Stub>("load-test-report", ({ report, backfill, capacity }, check) => {
  check.vector(
    "nearest-rank",
    {
      claim: "for service times of 1 to n ms, each percentile is its own rank",
      rule: [1, 2],
      points: 15,
    },
    [
      { n: 1, p50: 1, p99: 1, p999: 1 },
      { n: 60, p50: 30, p99: 60, p999: 60 },
      { n: 101, p50: 51, p99: 100, p999: 101 },
      { n: 1_000, p50: 500, p99: 990, p999: 999 },
    ],
    ({ n, ...expected }) =>
      equal(report(Array.from({ length: n }, (_, i) => took(n - i))).service, expected, "service"),
  );

  check.property(
    "shows-the-stall",
    {
      claim: "a stall counts for every request that was due during it",
      rule: 3,
      points: 25,
      runs: 15,
    },
    fc.record({
      everyMs: fc.constant(10),
      firstTakesMs: fc.integer({ min: 100, max: 2_000 }),
      othersTakeMs: fc.constant(1),
    }),
    ({ everyMs, firstTakesMs, othersTakeMs }) => {
      let endMs = 0;
      const recorded = Array.from({ length: 100 }, (_, i) => {
        const sentMs = Math.max(endMs, i * everyMs);
        endMs = sentMs + (i === 0 ? firstTakesMs : othersTakeMs);
        return { dueMs: i * everyMs, sentMs, endMs, ok: true };
      });
      // Independent users would queue at the server, and each would wait a little less than the last.
      const felt = recorded.map((_, i) =>
        Math.max(othersTakeMs, firstTakesMs - i * (everyMs - othersTakeMs)),
      );
      const [{ response }, expected] = [report(recorded), percentilesOf(felt)];
      for (const name of ["p50", "p99", "p999"] as const)
        equal(response[name], expected[name], `response.${name} of 100 requests on one connection`);
    },
  );

  check.property(
    "matches-model",
    {
      claim: "every request counts in the times, but only successes in the goodput",
      rule: [1, 2, 3, 4],
      points: 20,
    },
    samples,
    (given) => {
      const { service, response, goodputPerSecond } = report([...given]);
      equal(service, percentilesOf(given.map((it) => it.endMs - it.sentMs)), "service");
      equal(
        response,
        percentilesOf(given.map((it) => (it.ok ? it.endMs - it.dueMs : Infinity))),
        "response",
      );
      const seconds =
        Math.max(...given.flatMap((a) => given.map((b) => a.endMs - b.dueMs))) / 1_000;
      close(goodputPerSecond, given.filter(({ ok }) => ok).length / seconds, "goodputPerSecond");
    },
  );

  // What recordValueWithExpectedInterval of hdr-histogram-js records.
  check.vector(
    "backfills",
    { claim: "a long latency stands for the requests that were skipped", rule: 5, points: 12 },
    [
      { latenciesMs: [35, 2], intervalMs: 10, all: [2, 15, 25, 35] },
      { latenciesMs: [0, 10, 19, 20], intervalMs: 10, all: [0, 10, 10, 19, 20] },
      { latenciesMs: [3, 3], intervalMs: 1, all: [1, 1, 2, 2, 3, 3] },
      { latenciesMs: [], intervalMs: 5, all: [] },
      // By hand.
      { latenciesMs: [21.5], intervalMs: 7, all: [7.5, 14.5, 21.5] },
      { latenciesMs: [98, 97], intervalMs: 49, all: [49, 97, 98] },
      { latenciesMs: [7e9], intervalMs: 3e9, all: [4e9, 7e9] },
    ],
    ({ latenciesMs, intervalMs, all }) =>
      equal(ascending(backfill([...latenciesMs], intervalMs)), all, "the latencies, sorted"),
  );

  check.property(
    "finds-capacity",
    {
      claim: "capacity ends before the first run in which over 1 of 100 requests fail or are late",
      rule: 6,
      points: 15,
      cases: {
        "at each rate from 1,100 down to 1, a request takes as many ms": () => {
          const ramp = Array.from({ length: 1_100 }, (_, i) => ({
            ratePerSecond: 1_100 - i,
            samples: [took(1_100 - i)],
          }));
          for (const limitMs of [0, 9.5, 49, 1_099])
            equal(
              capacity([...ramp], limitMs),
              Math.floor(limitMs),
              `the capacity at ${limitMs} ms`,
            );
        },
      },
    },
    runs,
    (given) => {
      const recorded = given.map(({ ratePerSecond, failed, sentLate }) => ({
        ratePerSecond,
        samples: Array.from({ length: 100 }, (_, i) =>
          i < sentLate ? { ...took(11), sentMs: 1 } : took(10, i >= sentLate + failed),
        ),
      }));
      const safe = given
        .map((run) => run.ratePerSecond)
        .filter((rate) =>
          given.every((run) => run.ratePerSecond > rate || run.failed + run.sentLate <= 1),
        );
      equal(
        capacity(recorded, 10),
        Math.max(0, ...safe),
        "the capacity at 10 ms, if every service time is 10 ms",
      );
    },
  );

  check.vector(
    "long-test",
    { claim: "a long test does not overflow the stack", rule: 7, points: 5 },
    [{ requests: 150_000 }],
    ({ requests }) => {
      close(
        report(Array<Stub.Sample>(requests).fill(took(1_000))).goodputPerSecond,
        requests,
        "the goodput of one second",
      );
      equal(
        backfill([requests], 1).length,
        requests,
        "the number of latencies after one long stall",
      );
    },
  );

  check.refuses(
    "bad-input",
    { claim: "bad samples or a bad interval are a RangeError", rule: 8, points: 4, polish: true },
    {
      given: () => ({ report, backfill }),
      RangeError: [
        ...[[], [took(1), took(0)], [{ ...took(5), dueMs: 1 }], [took(Number.NaN)]].map((bad) =>
          call("report", bad),
        ),
        ...[0, 1.5, Number.NaN].map((bad) => call("backfill", [], bad)),
      ],
    },
  );

  check.property(
    "no-surprises",
    {
      claim: "a call changes neither its arguments nor an earlier result",
      rule: 8,
      points: 4,
      runs: 20,
      polish: true,
    },
    samples,
    (given) => {
      const lent = {
        runs: [2, 1].map((ratePerSecond) => ({
          ratePerSecond,
          samples: given.map((it) => ({ ...it })),
        })),
        latenciesMs: [35, 2],
      };
      const before = JSON.stringify(lent);
      const results = [report(lent.runs[0]!.samples), backfill(lent.latenciesMs, 10)];
      const first = JSON.stringify(results);
      capacity(lent.runs, 10);
      report([took(999)]);
      backfill([7], 1);
      equal(lent, JSON.parse(before), "the arguments afterward");
      equal(JSON.stringify(results), first, "the first results afterward");
    },
  );
});
