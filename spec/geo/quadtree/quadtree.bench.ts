/** Budgets of `quadtree`. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/geo/quadtree/stub.ts";

type Subject = typeof Stub;
const SIDE = 1_000;
const FLEET = 20_000;
const SIZES = [500, 5_000, 50_000];
const ids = Array.from({ length: 50_000 }, (_, i) => `car-${i}`);

export const bench = defineBench<Subject>("quadtree", {
  workloads: [
    {
      id: "queries",
      rule: 8,
      what: "50 moves, and 50 queries that find about 20 of 20,000 points",
      maxRatio: 30,
      setup: (subject) => queries(subject, spread(FLEET), SIDE * Math.sqrt(20 / FLEET)),
    },
  ],
  growth: [
    {
      id: "query-grows",
      rule: 8,
      what: "a removal, an insert and a query for about 5 points, by number of points",
      sizes: SIZES,
      maxExcess: 0.4,
      setup: (subject, size) => queries(subject, spread(size), SIDE * Math.sqrt(4 / size)),
    },
    {
      id: "cluster-grows",
      rule: 8,
      what: "the same in one cluster, 1/1,000 of the map wide",
      sizes: SIZES,
      maxExcess: 0.4,
      setup: (subject, size) => {
        const points = spread(size).map(({ id, x, y }) => ({
          id,
          x: 333 + x / SIDE,
          y: 777 + y / SIDE,
        }));
        return queries(subject, points, Math.sqrt(4 / size));
      },
    },
    {
      id: "count-grows",
      rule: 8,
      what: "a count of half the map, by number of points",
      sizes: SIZES,
      maxExcess: 0.3,
      setup: (subject, size) => {
        const tree = filled(subject, spread(size));
        const half = { minX: 141.3, minY: 163.7, maxX: 848.4, maxY: 870.8 };
        return () => tree.count(half);
      },
    },
    {
      id: "crowd-grows",
      rule: 8,
      what: "a move, by number of points at that position",
      sizes: SIZES,
      maxExcess: 0.5,
      setup: (subject, size) => {
        const crowd = spread(size).map(({ id }) => ({ id, x: 333, y: 333 }));
        const tree = filled(subject, crowd);
        // Out of order: the point that arrived first is the quickest to search for.
        const movers = crowd.map((_, i) => crowd[(i * 7_919) % size]!);
        return inBatches(movers, 50, ({ id, x, y }) => {
          tree.insert(id, 777, 777);
          tree.insert(id, x, y);
        });
      },
    },
  ],
  memory: [
    {
      id: "points",
      rule: 9,
      what: "a stored point",
      elements: 10_000,
      maxBytes: 1_500,
      fill: (subject) => filled(subject, spread(10_000)),
    },
    {
      id: "removed-points",
      rule: 9,
      what: "a point that was moved, then removed",
      elements: 10_000,
      // Room for an array or table that does not shrink, but not for the empty boxes.
      maxBytes: 30,
      fill: (subject) => {
        const points = spread(10_000);
        const tree = filled(subject, points);
        for (const { id, x, y } of points) tree.insert(id, x / 10, y / 10);
        for (const { id } of points) tree.remove(id);
        return tree;
      },
    },
  ],
});

function spread(length: number): Stub.Point[] {
  const random = new SeededRandom(length);
  const at = (): number => random.next() * (SIDE - 1);
  return ids.slice(0, length).map((id) => ({ id, x: at(), y: at() }));
}

function filled({ QuadTree }: Subject, points: Stub.Point[]): Stub.QuadTree {
  const tree = new QuadTree({ bounds: { minX: 0, minY: 0, maxX: SIDE, maxY: SIDE } });
  for (const { id, x, y } of points) tree.insert(id, x, y);
  return tree;
}

/** Works on few of the points, so that it does not measure cache misses. */
function queries(subject: Subject, points: Stub.Point[], side: number): () => void {
  const tree = filled(subject, points);
  return inBatches(points.slice(-50), 50, ({ id, x, y }) => {
    tree.remove(id);
    tree.insert(id, x, y);
    tree.query({ minX: x - side / 2, minY: y - side / 2, maxX: x + side / 2, maxY: y + side / 2 });
  });
}
