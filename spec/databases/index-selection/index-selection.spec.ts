/** Judges `index-selection` by the rules in katas/databases/index-selection/README.md. */
import fc from "fast-check";
import { awkward, close, defineSpec, equal, holds, inSwarm, stringify, within } from "kata/harness";
import type * as Stub from "../../../katas/databases/index-selection/stub.ts";
import { sizeCases } from "./cases.ts";
import { naivePlan } from "./model.ts";
import { type Case, evenData, openTable, project, satisfies } from "./table.ts";

const column = fc.constantFrom("a", "b", "c");
const columns = fc.uniqueArray(column, { minLength: 1, maxLength: 3 });
const value = inSwarm<number>(
  fc.constantFrom(1, 0, 2, 10, -1),
  fc.constantFrom(0.5, 0.25, 0, -0.5, 2 ** 32, 2 ** 32 + 1),
);
const predicates = fc
  .array(fc.record({ column, op: fc.constantFrom("=", "<", ">", "="), value }), { maxLength: 4 })
  .map((all) =>
    all.filter((p, i) =>
      all.slice(0, i).every((q) => q.column !== p.column || (p.op !== "=" && q.op !== "=")),
    ),
  );
const queries = fc.record(
  {
    select: columns,
    where: predicates,
    orderBy: column,
    limit: inSwarm<number>(fc.constantFrom(1, 2, 20), awkward.count(1, Infinity)),
  },
  { requiredKeys: ["select", "where"] },
);
const rows = inSwarm<number>(fc.constantFrom(1_000_000, 1_000, 1, 5e9), awkward.count(1, 1e12));
const counts = awkward.count(1, 1e9);
const distinct = fc.record({ a: counts, b: counts, c: counts });
/** Swarm runs draw the statistics too. */
const withStatistics = <T extends object>(usual: fc.Arbitrary<T>): fc.Arbitrary<T> =>
  inSwarm<T>(
    usual,
    fc.tuple(usual, distinct).map(([input, drawn]) => ({ ...input, distinct: drawn })),
  );
const plans = withStatistics(fc.record({ rows, index: fc.option(columns), query: queries }));
const cases: fc.Arbitrary<Case> = withStatistics(
  fc.record({
    rows,
    indexes: fc.array(columns, { maxLength: 3 }),
    query: queries,
    data: fc.array(fc.tuple(value, value, value), { maxLength: 12 }),
  }),
);
const large = fc.constant<Case>({
  rows: 600,
  indexes: [],
  query: { select: ["b"], where: [], orderBy: "b" },
  data: evenData(600),
});

const inWords = (bounds: readonly Stub.Predicate[]) =>
  bounds.map((p) => `${p.column} ${p.op} ${p.value}`).toSorted();

defineSpec<typeof Stub>("index-selection", ({ explain, run }, check) => {
  const compare =
    (judge: (actual: Stub.Plan, expected: Stub.Plan) => void) =>
    (input: { rows: number; index: Stub.Index | null; query: Stub.Query }) => {
      const { table } = openTable({ ...input, indexes: input.index ? [input.index] : [] });
      const actual = explain(table, structuredClone(input.query), table.indexes[0] ?? null);
      judge(actual, naivePlan(table, input.query, input.index));
    };

  check.property(
    "leftmost-prefix",
    {
      claim: "the bounds are the leading equalities and one range",
      rule: 1,
      points: 20,
      runs: 300,
    },
    plans,
    compare((actual, expected) =>
      equal(inWords(actual.bounds), inWords(expected.bounds), "the bounds"),
    ),
  );

  check.property(
    "covering",
    {
      claim: "a covering index has every column that the query names",
      rule: 2,
      points: 10,
      runs: 300,
    },
    plans,
    compare((actual, expected) => equal(actual.covering, expected.covering, "covering")),
  );

  check.property(
    "sort-avoidance",
    { claim: "a plan sorts unless its rows arrive in order", rule: 3, points: 15, runs: 300 },
    plans,
    compare((actual, expected) => equal(actual.sort, expected.sort, "sort")),
  );

  check.property(
    "matches-model",
    {
      claim: "a plan costs the pages that it is estimated to read",
      rule: [4, 5],
      points: 20,
      runs: 200,
    },
    plans,
    compare((actual, expected) => close(actual.cost, expected.cost, "the cost")),
  );

  check.property(
    "same-answer",
    {
      claim: "every plan gives the answer of a scan",
      rule: 6,
      points: 15,
      runs: 200,
      cases: sizeCases({ run }),
      once: [large],
    },
    cases,
    (input) => {
      const { select, where, orderBy, limit } = input.query;
      const { table, stored } = openTable(input);
      const answer = run(table, structuredClone(input.query));
      const rank = (row: Stub.Row) => (orderBy === undefined ? 0 : row[orderBy]!);
      const left = stored
        .filter((row) => satisfies(row, where))
        .toSorted((x, y) => rank(x) - rank(y));
      equal(answer.length, left.slice(0, limit).length, "the number of rows");
      for (const [i, row] of answer.entries()) {
        const tied = left.findIndex(
          (other) => rank(other) === rank(left[0]!) && select.every((c) => other[c] === row[c]),
        );
        equal(row, project(left.splice(Math.max(tied, 0), 1)[0]!, select), `row ${i + 1}`);
      }
    },
  );

  check.property(
    "reads-little",
    {
      claim: "run follows the cheapest plan, and reads no more than it needs",
      rule: 7,
      points: 15,
      runs: 300,
    },
    cases,
    (input) => {
      const { query, indexes } = input;
      const { table, used } = openTable(input);
      run(table, structuredClone(query));
      equal(used.paths.length, 1, "calls of scan and seek");
      const { index, bounds } = used.paths[0]!;
      const plan = naivePlan(table, query, index);
      const least = Math.min(
        ...[null, ...indexes].map((other) => naivePlan(table, query, other).cost),
      );
      close(
        plan.cost,
        least,
        `the cost of the plan that run chose, ${index ? stringify(index) : "a scan"}`,
      );
      equal(inWords(bounds), inWords(plan.bounds), "the bounds given to seek");
      within(used.fetches, 0, index && !plan.covering ? used.read.length : 0, "calls of fetch");
      if (plan.sort || query.limit === undefined) return;
      const found = used.read.filter((row) => satisfies(row, query.where));
      const extra = used.read.length - 1 - used.read.indexOf(found[query.limit - 1]!);
      // A loop that tests the limit at its top has taken one more.
      holds(
        found.length < query.limit || extra <= 1,
        "reading after the limit is reached",
        "stops",
        `goes on for ${extra} rows`,
      );
    },
  );

  check.property(
    "hands-off",
    { claim: "the query and the table are left as they were", rule: 8, points: 5, polish: true },
    cases,
    (input) => {
      const { table } = openTable(input);
      const query = structuredClone(input.query);
      run(table, query);
      equal(query, structuredClone(input.query), "the query after run");
      equal(table.indexes, input.indexes, "the indexes after run");
    },
  );
});
