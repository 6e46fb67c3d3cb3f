/** Scripts of calls for `quadtree`. Points and rectangles share coordinates, so edges matter. */
import { arg, call, scripts, type Script, type Step } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type { QuadTreeOptions, Rect } from "../../../katas/geo/quadtree/stub.ts";

type Story = Script<QuadTreeOptions, Step>;

function between(x1: number, y1: number, x2: number, y2: number): Rect {
  const [minX, minY] = [Math.min(x1, x2), Math.min(y1, y2)];
  return { minX, minY, maxX: Math.max(x1, x2), maxY: Math.max(y1, y2) };
}

/** So many last bits away, give or take one. */
function nudged(value: number, bits: number): number {
  return value + bits * Math.max(Math.abs(value) * Number.EPSILON, Number.MIN_VALUE);
}

export const SQUARE = between(0, 0, 64, 64);
const EVERYWHERE = between(-Infinity, -Infinity, Infinity, Infinity);
const id = arg.key("abcdefghijkl".split(""));

/** Rectangles whose edges lie on these coordinates. */
function rectsOn(places: readonly number[]): Rect[] {
  const random = new SeededRandom(1);
  const any = (): number => places[random.below(places.length)]!;
  const some = Array.from({ length: 40 }, () => between(any(), any(), any(), any()));
  return [SQUARE, ...some, EVERYWHERE];
}

const PLACES = [10, 50, 32, 20.5, 0, 64, 16, 41, 70];
const rects = rectsOn([...PLACES, -Infinity, Infinity]);

export const mixed = scripts<QuadTreeOptions>({
  setup: { bounds: [SQUARE], capacity: arg.oneOf([1, 2, 3], [2 ** 32]) },
  writes: { insert: [7, id, arg.value(PLACES, [-1]), arg.oneOf(PLACES, [-1])], remove: [2, id] },
  reads: { query: [2, rects], count: [2, rects], get: [1, id], size: 1 },
  maxSize: 5_000,
});

/** Fills a tree of the default capacity, searches it, and empties it again. */
function tide(points: number, spread: number): Story {
  const random = new SeededRandom(1);
  const at = (): number => 21 + (spread * random.below(1_000)) / 1_000;
  const names = Array.from({ length: points }, (_, i) => `p${i}`);
  const search = (i: number): Step[] =>
    i % 25 > 0 ? [] : [call(i % 2 === 0 ? "query" : "count", between(at(), at(), at(), at()))];
  const steps = [
    ...names.flatMap((name, i) => [call("insert", name, at(), at()), ...search(i)]),
    call("query", SQUARE),
    ...names.flatMap((name, i) => [call("remove", name), ...search(i)]),
    call("count", SQUARE),
  ];
  return { setup: { bounds: SQUARE }, steps };
}

export const moves = mixed.with({
  writes: { insert: [9, ["a", "b", "c"], [10, 50, 11, 70], [10, 50, -1]], remove: [1, ["a"]] },
  stories: [tide(400, 40)],
});

const CLOSE = [21, nudged(21, 1), 64];
export const crowds = mixed.with({
  writes: { insert: [12, id, CLOSE, CLOSE] },
  reads: { query: [2, rectsOn(CLOSE)], count: [2, rectsOn(CLOSE)] },
  stories: [tide(100, 0)],
});

/** The inner dividing lines of an axis, rounded as halving rounds them. */
function linesOf(min: number, max: number, depth: number): number[] {
  if (depth === 0) return [];
  const middle = (min + max) / 2;
  return [...linesOf(min, middle, depth - 1), middle, ...linesOf(middle, max, depth - 1)];
}

/** Puts points on and beside every line, then searches from each to itself and to each side. */
function onLines(bounds: Rect): Story {
  const { minX, minY, maxX, maxY } = bounds;
  const axis = (min: number, max: number): number[] =>
    [min, ...linesOf(min, max, 3), max].flatMap((at) => [at, nudged(at, -1), nudged(at, 1)]);
  const ys = axis(minY, maxY);
  const points = axis(minX, maxX).map((x, i) => [x, ys[i]!] as const);
  const searches = points.flatMap(([x, y]) => [
    call("query", between(x, y, x, y)),
    ...[minX, maxX].map((side) => call("count", between(side, minY, x, maxY))),
    ...[minY, maxY].map((side) => call("count", between(minX, side, maxX, y))),
  ]);
  const inserts = points.map(([x, y], i) => call("insert", `p${i}`, x, y));
  return { setup: { bounds, capacity: 1 }, steps: [...inserts, ...searches] };
}

const LINES = [32, 16, 48, 0, 64];
export const edges = mixed.with({
  writes: { insert: [9, id, LINES, LINES] },
  reads: { query: [3, rectsOn(LINES)], count: [3, rectsOn(LINES)] },
  stories: [
    between(-180, -90, 180, 90),
    between(-122.52, 37.7, -122.35, 37.83),
    between(-(2 ** 40), 1, 2 ** 40, 1.000002),
    between(2 ** 40 - 1, -(2 ** 40), 2 ** 40, 0),
    // Halving these rounds in all directions.
    ...[1, 3, 7, 13, 29, 47, 61, 83].map((n) => between(-n / 10, -0.7, 0.7, n / 10)),
    // Here it rounds by more than a fixed tolerance allows for.
    ...[3, 7, 13].map((n) => between(-(2 ** 40) / n, -1e11 / 7, 1e11 / 7, 2 ** 40 / n)),
  ].map(onLines),
});
