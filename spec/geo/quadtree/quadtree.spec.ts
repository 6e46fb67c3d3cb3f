/** Properties of `quadtree`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, equal, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/geo/quadtree/stub.ts";
import { crowdCases, moveCases } from "./cases.ts";
import { crowds, edges, mixed, moves, SQUARE } from "./inputs.ts";
import { Scan } from "./model.ts";

defineSpec<typeof Stub>("quadtree", ({ QuadTree }, check) => {
  const trees = system({ QuadTree }, (it, setup: Stub.QuadTreeOptions) => new it.QuadTree(setup));
  const likeScan = trees.against({ QuadTree: Scan });

  check.model(
    "matches-model",
    { claim: "every answer matches a scan of all points", rule: [1, 2, 3], points: 30, runs: 25 },
    mixed,
    likeScan,
  );

  check.model(
    "edges-are-inside",
    { claim: "a point on any edge or line is found exactly once", rule: 4, points: 20, runs: 30 },
    edges,
    likeScan,
  );

  check.model(
    "moves-leave-no-trace",
    {
      claim: "a move leaves nothing behind, unless it is refused",
      rule: 1,
      points: 20,
      runs: 20,
      cases: moveCases({ QuadTree }),
    },
    moves,
    likeScan,
  );

  check.model(
    "crowds",
    {
      claim: "points at one position, or a bit apart, are kept",
      rule: 5,
      points: 15,
      runs: 20,
      cases: crowdCases({ QuadTree }),
    },
    crowds,
    likeScan,
  );

  check.vector(
    "large-results",
    { claim: "a query may find any number of points", rule: 3, points: 5 },
    // More in one quadrant than a call can take as arguments.
    [{ points: 130_000 }],
    ({ points }) => {
      const tree = new QuadTree({ bounds: SQUARE, capacity: 100 });
      for (let i = 0; i < points; i += 1) tree.insert(`${1e6 + i}`, (i % 401) / 16, i / 5_000);
      equal(tree.query(SQUARE).length, points, "the length of a query for the whole tree");
    },
  );

  check.model(
    "odd-ids",
    { claim: "any string is an ID", rule: 7, points: 2, runs: 20, polish: true },
    mixed.with({ hostileKeys: true }),
    likeScan,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a tree", rule: 7, points: 4, runs: 6, polish: true },
    mixed.withoutSweep(),
    trees,
  );

  const sides = Object.keys(SQUARE);
  const badRects = [
    { ...SQUARE, minX: 65 },
    { ...SQUARE, minY: 65 },
    ...sides.map((side) => ({ ...SQUARE, [side]: Number.NaN })),
  ];
  const badBounds = [
    ...badRects,
    { ...SQUARE, minX: 64 },
    { ...SQUARE, minY: 64 },
    ...sides.map((side) => ({ ...SQUARE, [side]: side.startsWith("min") ? -Infinity : Infinity })),
  ];
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 6, points: 4, polish: true },
    {
      given: () => {
        const tree = new QuadTree({ bounds: SQUARE });
        tree.insert("a", 1, 2);
        return tree;
      },
      unchanged: (tree) => [tree.get("a"), tree.query(SQUARE), tree.size],
      RangeError: [
        ...[Number.NaN, Infinity, -Infinity].flatMap((bad) => [
          call("insert", "a", bad, 1),
          call("insert", "b", 1, bad),
        ]),
        ...badRects.flatMap((rect) => [call("query", rect), call("count", rect)]),
      ],
    },
    {
      given: () => ({ QuadTree }),
      RangeError: [
        ...badBounds.map((bounds) => construct("QuadTree", { bounds })),
        ...notIntegersIn(1, Infinity).map((capacity) =>
          construct("QuadTree", { bounds: SQUARE, capacity }),
        ),
      ],
    },
  );
});
