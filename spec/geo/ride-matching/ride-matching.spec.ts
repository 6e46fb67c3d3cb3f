/** Judges `ride-matching` by the rules in katas/geo/ride-matching/README.md. */
import fc from "fast-check";
import { call, defineSpec, equal, inSwarm } from "kata/harness";
import type * as Stub from "../../../katas/geo/ride-matching/stub.ts";
import { idCases } from "./cases.ts";
import { bestOf, pairsOf, squareTable, type Table } from "./model.ts";

const ragged = fc.array(fc.array(fc.option(fc.nat(12), { freq: 4 }), { maxLength: 5 }), {
  maxLength: 6,
});
/** Full tables with few ties, in which one more rider displaces a chain of others. */
const crowded = fc.array(
  fc.array(fc.oneof(fc.nat(30), fc.nat(3_600)), { minLength: 4, maxLength: 4 }),
  { minLength: 4, maxLength: 5 },
);
const tables = inSwarm<Table>(ragged, crowded);

/** The last rider can reach every driver, but the cheapest way moves all others on by one. */
const chains = [4, 5].flatMap((size) => {
  const table = squareTable(size, (r, d) => {
    if (d === (r + size - 1) % size) return 10;
    if (r === size - 1) return d === r ? 100 : 500;
    return d === r ? 1 : null;
  });
  return [table, table.toReversed()].flatMap((rows) => [rows, rows.map((row) => row.toReversed())]);
});

const LARGE = {
  // By the rearrangement inequality, the best total is 1 × 40 + 2 × 39 + … + 40 × 1.
  "40 by 40, where rider r waits (r + 1) × (d + 1) s for driver d": {
    table: squareTable(40, (r, d) => (r + 1) * (d + 1)),
    totalSeconds: (40 * 41 * 42) / 6,
  },
  // The last rider has only one candidate, which forces all others onto their slow one.
  "40 by 40, where rider r waits 3,600 s for driver r, or 0 s for driver r + 1": {
    table: squareTable(40, (r, d) => [3_600, 0][d - r] ?? null),
    totalSeconds: 40 * 3_600,
  },
};
const textOf = ({ rider, driver, etaSeconds }: Stub.Pair): string =>
  `rider ${rider} with driver ${driver} in ${etaSeconds} s`;

defineSpec<typeof Stub>("ride-matching", ({ matchRides }, check) => {
  function outcomeOf(table: Table): ReturnType<typeof bestOf> {
    // Sorted by driver, since nothing says that a rider's candidates are adjacent.
    const rides = matchRides(pairsOf(table).sort((a, b) => Number(a.driver) - Number(b.driver)));
    const allowed = new Set(pairsOf(table).map(textOf));
    equal(
      rides.map(textOf).filter((text) => !allowed.has(text)),
      [],
      "the pairs that are not candidates",
    );
    for (const side of ["rider", "driver"] as const) {
      equal(
        rides.map((ride) => ride[side]).filter((id, i, ids) => ids.indexOf(id) < i),
        [],
        `the ${side}s who are in two pairs`,
      );
    }
    return {
      rides: rides.length,
      totalSeconds: rides.reduce((sum, ride) => sum + ride.etaSeconds, 0),
    };
  }

  check.property(
    "valid-pairs",
    { claim: "every pair is a candidate, and nobody is in two", rule: 1, points: 15, swarmRuns: 0 },
    tables,
    (table) => void outcomeOf(table),
  );

  check.property(
    "most-rides",
    {
      claim: "as many riders as possible get a ride",
      rule: 2,
      points: 25,
      runs: 200,
      cases: idCases({ matchRides }),
      swarmRuns: 0,
    },
    tables,
    (table) => equal(outcomeOf(table).rides, bestOf(table).rides, "the number of rides"),
  );

  check.property(
    "matches-model",
    {
      claim: "no assignment with as many rides has a shorter total wait",
      rule: [2, 3],
      points: 35,
      runs: 500,
      swarmRuns: 60,
      once: chains.map((table) => fc.constant(table)),
    },
    tables,
    (table) => equal(outcomeOf(table), bestOf(table), "the outcome"),
  );

  check.vector(
    "full-batch",
    { claim: "a full batch gets its best assignment", rule: [2, 3, 4], points: 17 },
    Object.keys(LARGE) as (keyof typeof LARGE)[],
    (name) => {
      const { table, totalSeconds } = LARGE[name];
      equal(outcomeOf(table), { rides: 40, totalSeconds }, "the outcome");
    },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad ETA is a RangeError", rule: 5, points: 4, polish: true },
    {
      given: () => ({ matchRides }),
      RangeError: [-1, 0.5, 3_601, Number.NaN].map((eta) =>
        call("matchRides", pairsOf([[1, eta]])),
      ),
    },
  );

  check.property(
    "keeps-argument",
    { claim: "the candidates are left as they were", rule: 6, points: 4, polish: true },
    tables,
    (table) => {
      const candidates = pairsOf(table);
      matchRides(candidates);
      equal(candidates, pairsOf(table), "the candidates after the call");
    },
  );
});
