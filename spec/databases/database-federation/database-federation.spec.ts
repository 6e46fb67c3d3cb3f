/** Judges `database-federation` by the rules in katas/databases/database-federation/README.md. */
import fc from "fast-check";
import {
  awkward,
  defineSpec,
  equal,
  fail,
  inSwarm,
  stringify,
  verbatim,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/database-federation/stub.ts";
import { sizeCases } from "./cases.ts";
import {
  matching,
  naiveJoin,
  openSide,
  OUTAGE,
  project,
  type Scan,
  type SideData,
  type SourceData,
} from "./sources.ts";

interface Join {
  left: SideData;
  right: SideData;
}

function joinsOf(values: Stub.Value[]): fc.Arbitrary<Join> {
  const value = fc.constantFrom(...values);
  const column = fc.constantFrom("a", "k", "b");
  const source = fc.record({
    operators: fc.subarray<Stub.Condition["op"]>(["=", "<", ">", "in"]),
    maxIn: inSwarm<number>(fc.constantFrom(2, 1, 3), awkward.count(1, Infinity)),
    rows: fc.array(fc.tuple(value, value, value), { maxLength: 6, size: "max" }),
  });
  const condition = fc.record({
    column,
    op: fc.constantFrom("=", "<", ">"),
    value: fc.constantFrom(...values.filter((one) => one !== null)),
  });
  const side = fc.record(
    {
      sources: fc.array(source, { minLength: 1, maxLength: 3 }),
      where: fc.oneof(
        { withCrossShrink: true },
        fc.array(condition, { maxLength: 1 }),
        fc.array(condition, { maxLength: 2 }),
      ),
      select: fc.uniqueArray(column, { minLength: 1, maxLength: 3 }),
      key: column,
    },
    { requiredKeys: ["sources", "where", "select"] },
  );
  return fc.record({ left: side, right: side });
}

const joins = joinsOf([1, 2, 3, 4]);
const mixedJoins = joinsOf([1, null, "1", 0, "", "B", "a"]);
const sideOf = (rows: Stub.Value[][], more: Partial<SourceData> = {}): SideData => ({
  sources: [{ operators: [], maxIn: 2, rows, ...more }],
  where: [],
  select: ["k"],
});
const many = Array.from({ length: 300 }, (_, i) => [i + 1, 1, 1]);
const large = fc.constant({
  left: sideOf(many),
  right: sideOf(many, { operators: ["in"], maxIn: 280 }),
});
const oddKeys = [null, 0, "", 1, "1"].map((key) => [key, 1, 1]);
const odd = fc.constant({ left: sideOf(oddKeys), right: sideOf(oddKeys) });

/** Conditions on one column that differ only in type, case or a fraction. */
const LOOKALIKES = [1, "1", 1.5, -1, 9, 10, "9", "10", "B", "a", "A", 2 ** 32 + 1];
const lookalikes = LOOKALIKES.flatMap((value, i) =>
  (["=", "<", ">"] as const).flatMap((op) => {
    const side = sideOf(LOOKALIKES.map((key) => [key, 1, 1]));
    const first = { column: "k", op, value };
    return [[first], [first, { ...first, value: LOOKALIKES.at(i - 1)! }]].map((where) =>
      fc.constant<Join>({ left: { ...side, where }, right: side }),
    );
  }),
);

const inAnyOrder = (items: readonly unknown[]) =>
  items
    .map((item) => stringify(item))
    .toSorted()
    .map((text) => verbatim(text));
const pairsOf = (pairs: Stub.Row[][]) =>
  inAnyOrder(pairs.map((pair) => pair.map((row) => project(row, Object.keys(row).toSorted()))));
const inWords = ({ column, op, value }: Stub.Comparison) => `${column} ${op} ${stringify(value)}`;

defineSpec<typeof Stub>("database-federation", ({ join }, check) => {
  const sameAnswer = ({ left, right }: Join) =>
    equal(
      pairsOf(join(openSide(left).side, openSide(right).side)),
      pairsOf(naiveJoin(left, right)),
      "the pairs, in any order",
    );

  /** Runs the join, and hands each source's scans to the judge. */
  const eachSource = (
    input: Join,
    judge: (scans: Scan[], source: SourceData, side: SideData, name: string) => void,
  ) => {
    const opened = { left: openSide(input.left), right: openSide(input.right) };
    join(opened.left.side, opened.right.side);
    for (const name of ["left", "right"] as const) {
      for (const [i, source] of input[name].sources.entries())
        judge(opened[name].scans[i]!, source, input[name], `${name} source ${i + 1}`);
    }
  };

  check.property(
    "matches-model",
    {
      claim: "the answer is that of one database with all the rows",
      rule: 1,
      points: 25,
      runs: 150,
      once: [large],
    },
    joins,
    sameAnswer,
  );

  check.property(
    "null-and-types",
    {
      claim: "null matches nothing, and a number never matches a string",
      rule: 2,
      points: 15,
      runs: 150,
      once: [odd, ...lookalikes],
    },
    mixedJoins,
    sameAnswer,
  );

  check.property(
    "push-down",
    {
      claim: "a source gets the conditions that it can evaluate, and no others",
      rule: 3,
      points: 20,
      runs: 60,
    },
    joins,
    (input) =>
      eachSource(input, (scans, { operators }, side, name) => {
        const expected = side.where.filter(({ op }) => operators.includes(op));
        for (const { where } of scans) {
          const lacking = where.filter(({ op }) => !operators.includes(op));
          equal(lacking, [], `conditions that ${name} was sent and cannot evaluate`);
          const sent = new Set(where.filter((one) => one.op !== "in").map(inWords));
          equal(
            [...sent].toSorted(),
            [...new Set(expected.map(inWords))].toSorted(),
            `the conditions sent to ${name}`,
          );
        }
      }),
  );

  check.property(
    "few-columns",
    { claim: "a source is asked only for columns that are needed", rule: 4, points: 8, runs: 60 },
    joins,
    (input) =>
      eachSource(input, (scans, { operators }, { where, select, key = "k" }, name) => {
        const kept = where.filter(({ op }) => !operators.includes(op)).map(({ column }) => column);
        const needless = scans
          .flatMap(({ columns }) => columns)
          .filter((column) => ![key, ...select, ...kept].includes(column));
        equal(needless, [], `needless columns asked of ${name}`);
      }),
  );

  check.property(
    "semi-join",
    {
      claim: "the right side is asked for the left side's keys, in few scans",
      rule: 5,
      points: 22,
      runs: 100,
      cases: sizeCases({ join }),
      once: [large],
    },
    fc.oneof({ withCrossShrink: true }, joins, joinsOf([1, null, 2])),
    (input) => {
      const { sources, where, key = "k" } = input.left;
      const keys = [...new Set(matching(sources, where).map((row) => row[key]))].filter(
        (one) => one !== null,
      );
      eachSource(input, (scans, { operators, maxIn }, side, name) => {
        if (name.startsWith("left")) return equal(scans.length, 1, `scans of ${name}`);
        if (!operators.includes("in"))
          return equal(scans.length, Math.min(1, keys.length), `scans of ${name}`);
        const lists = scans
          .flatMap((scan) => scan.where)
          .flatMap((one) =>
            one.op === "in" && one.column === (side.key ?? "k") ? [one.values] : [],
          );
        equal(inAnyOrder(lists.flat()), inAnyOrder(keys), `the keys sent to ${name}`);
        for (const { length } of lists) within(length, 1, maxIn, `keys in one scan of ${name}`);
        equal(scans.length, Math.ceil(keys.length / maxIn), `scans of ${name}`);
      });
    },
  );

  const up = sideOf([[1, 1, 1]]);
  const down = (...operators: SourceData["operators"]) => ({
    ...up,
    sources: [...up.sources, ...sideOf([], { operators, isDown: true }).sources],
  });
  check.vector(
    "failures",
    { claim: "a source that is down fails the query", rule: 6, points: 5 },
    [
      { left: down(), right: up },
      { left: up, right: down() },
      { left: up, right: down("in") },
    ],
    ({ left, right }) => {
      let answer: unknown;
      try {
        answer = join(openSide(left).side, openSide(right).side);
      } catch (error) {
        if (error === OUTAGE) return;
        throw error;
      }
      fail("join", "throws the error of the scan", `returns ${stringify(answer)}`);
    },
  );

  check.property(
    "hands-off",
    {
      claim: "the arguments and the sources' rows are left as they were",
      rule: 7,
      points: 5,
      runs: 40,
      polish: true,
    },
    joins,
    (input) => {
      const sides = [input.left, input.right].map((data) => ({ data, ...openSide(data) }));
      join(sides[0]!.side, sides[1]!.side);
      for (const { data, side, scans } of sides) {
        equal([side.select, side.where], [data.select, data.where], "select and where afterward");
        for (const [i, source] of data.sources.entries()) {
          for (const { where, columns, rows } of scans[i]!)
            equal(
              rows,
              matching([source], where).map((row) => project(row, columns)),
              "the rows that a scan returned",
            );
        }
      }
    },
  );
});
