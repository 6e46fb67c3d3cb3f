/** Schemes, rows and predicates of `table-partitioning`, all from a few values. */
import fc from "fast-check";
import { call, type Script, type Step } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/table-partitioning/stub.ts";

type Story = Script<Stub.Scheme, Step>;

export const NUMBERS = [1, 0, 2, 1.5, 10, -1, 11];
export const STRINGS = ["a", "1", "B", "b"];
const NAMES = ["b", "a", "ab", "1"];
const RANGES = [0, 1, 2, 10, -Infinity].map((from, i) => ({
  from,
  to: [1, 2, 10, Infinity, 0][i],
}));
const LISTS = [[0], [1, "a"], ["1", null], ["B", 10, ""]].map((values) => ({ values }));

/** One level on the column "x". Its partitions are named "p0", "p1" and so on. */
export function level(kind: string, details: object[], more: object = {}): Stub.Scheme {
  const partitions = details.map((it, i) => ({ name: `p${i}`, ...it }));
  return { kind, column: "x", partitions, ...more } as Stub.Scheme;
}

export function ranges(...bounds: [number, number][]): Stub.Scheme {
  return level(
    "range",
    bounds.map(([from, to]) => ({ from, to })),
  );
}

function x(op: string, value: Stub.Operand): Stub.Predicate {
  return { column: "x", op, value } as Stub.Predicate;
}

const column = fc.constantFrom("x", "x", "x", "y", "z");

function schemes(levels: number): fc.Arbitrary<Stub.Scheme> {
  const sub =
    levels === 1
      ? fc.constant({})
      : fc.oneof(fc.constant({}), fc.record({ sub: schemes(levels - 1) }));
  const kinds = Object.entries<object[]>({
    range: RANGES,
    list: LISTS,
    hash: [{}, {}, {}, {}],
  }).map(([kind, all]) =>
    fc
      .tuple(
        column,
        fc.shuffledSubarray(all, { minLength: 1, maxLength: 4 }),
        fc.boolean(),
        sub,
        sub,
      )
      .map(([name, details, hasOther, ...subs]) => {
        const other = kind === "list" && hasOther && { other: { name: "Rest", ...subs[1] } };
        const named = details.map((it, i) => ({ name: NAMES[i], ...it, ...subs[i] }));
        return level(kind, named, { column: name, ...other });
      }),
  );
  return fc.oneof({ withCrossShrink: true }, ...kinds);
}
const anyScheme = fc.oneof({ withCrossShrink: true }, schemes(1), schemes(2), schemes(3));

const OPERANDS = [...NUMBERS, ...NUMBERS, ...STRINGS];
const operand = fc.constantFrom(...OPERANDS);
const cell = fc.constantFrom(...OPERANDS, null, "");
const row = fc.record({ x: cell, y: cell, z: cell }, { requiredKeys: [], noNullPrototype: true });

const bound = fc.constantFrom("<", "<=", ">", ">=");
const predicate = fc.oneof(
  { weight: 4, arbitrary: fc.record({ column, op: bound, value: operand }) },
  fc.record({ column, op: fc.constant("="), value: operand }),
  fc.record({ column, op: fc.constant("in"), values: fc.array(operand, { maxLength: 4 }) }),
);
/** Bounds of one type from both sides, often at the same value. */
const intervals = [NUMBERS, STRINGS].map((values) => {
  const side = fc.tuple(bound, fc.constantFrom<Stub.Operand>(...values.slice(0, 3)));
  return fc.array(
    side.map(([op, value]) => x(op, value)),
    { minLength: 1, maxLength: 3 },
  );
});
const where = fc.oneof(
  ...[1, 3].map((maxLength) => fc.array(predicate, { maxLength })),
  ...intervals,
);
const path = fc.constantFrom("a", "b", "ab", "Rest", "b/a", "b/b", "a/b", "b/b/a");

const STEPS = {
  insert: row.map((it) => call("insert", it)),
  select: where.map((it) => call("select", it)),
  all: fc.constant(call("select", [])),
  prune: where.map((it) => call("prune", it)),
  detach: path.map((it) => call("detach", it)),
  partitions: fc.constant(call("partitions")),
};

/**
 * A scheme and these steps. One that is named twice is twice as likely. Not `scripts`, which picks
 * from lists: a scheme is a tree, and a failure must shrink to the levels and predicates that matter.
 */
export function scriptsOf(...names: (keyof typeof STEPS)[]): fc.Arbitrary<Story> {
  const step = fc.oneof(...names.map((name): fc.Arbitrary<Step> => STEPS[name]));
  return fc.record({ setup: anyScheme, steps: fc.array(step, { maxLength: 20, size: "max" }) });
}

function story(setup: Stub.Scheme, ...steps: Step[]): fc.Arbitrary<Story> {
  return fc.constant({ setup, steps });
}

const inserts = (...rows: object[]): Step[] => rows.map((it) => call("insert", it));
const fiveWays = level("hash", [{}, {}, {}, {}, {}]);
export const nulls = story(
  fiveWays,
  ...inserts({}, { x: null }, { x: "null" }, { x: 0 }, { x: "" }),
);

export const manyRanges = story(
  ranges(...Array.from({ length: 300 }, (_, i): [number, number] => [299 - i, 300 - i])),
  ...inserts(...Array.from({ length: 600 }, (_, y) => ({ x: y < 300 ? y : 7, y }))),
  call("select", [x(">=", 2)]),
);

const siblings = level(
  "list",
  [
    { name: "a", values: [1] },
    { name: "ab", values: [2] },
  ],
  { other: { name: "Rest" } },
);
export const afterDetach = story(
  siblings,
  ...inserts({ x: 1 }, { x: 2 }),
  call("detach", "a"),
  ...inserts({ x: 1 }, { x: 2 }),
);

const SIMILAR_NAMES = ["11", "1", "A", "a", "ba", "ab"];
const similar = (more: object): Stub.Scheme =>
  level(
    "list",
    SIMILAR_NAMES.map((name, i) => ({ name, values: [i], ...more })),
  );
/** A name is the start or the end of a sibling's, and comes again on the next level. */
export const similarPaths = SIMILAR_NAMES.map((name) =>
  story(
    similar({ sub: { ...similar({}), column: "y" } }),
    call("detach", `1/${name}`),
    call("partitions"),
    call("detach", name),
    call("partitions"),
  ),
);

const FAR = [-1.7e18, -0.5, 0.1, 0.3, 2 ** 32, 2 ** 32 + 1, 1.7e18];
export const farNumbers = [
  ranges([-Infinity, -0.5], [0.1, 0.3], [0.3, 2 ** 32 + 1], [2 ** 32 + 1, Infinity]),
  fiveWays,
].map((scheme) =>
  story(
    scheme,
    ...inserts(...FAR.map((it) => ({ x: it }))),
    ...FAR.flatMap((it) => ["<", "=", ">="].map((op) => call("select", [x(op, it)]))),
  ),
);

/** What random queries seldom hit: a range's start, a gap between integers, two types, "". */
const RARE = [
  [x("<=", 2)],
  [x("=", 2)],
  [x("=", "")],
  [x(">", 1), x("<", 2)],
  [x(">", 1), x(">", "1")],
  [x("<", "a"), x("<", 2)],
];
export const rareQueries = [ranges([1, 2], [2, 10]), siblings, fiveWays].map((scheme) =>
  story(scheme, ...RARE.map((it) => call("prune", it))),
);

export const oddNames = fc
  .constantFrom("constructor", "__proto__")
  .chain((name) =>
    story(
      level("hash", [{ name }, {}, {}], { column: name }),
      ...inserts({}, { [name]: name }),
      call("partitions"),
      call("detach", name),
    ),
  );
