/** Generators of points, hashes and areas for `geohash`. */
import fc from "fast-check";
import type { Bounds } from "../../../katas/geo/geohash/stub.ts";
import { ALPHABET, boxOf, cellsOf, hashOf, WORLD } from "./model.ts";

interface Covering {
  readonly area: Bounds;
  readonly precision: number;
}

const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
const precisions = range(1, 12);
const FINEST_STEPS = 2 ** 30;
/** Near enough to a border to show a tolerance, and as far from it as rule 2 promises. */
const NUDGE = 2e-9;

/** Rule 2: on a border of the finest grid, or clear of them all. */
function isFair(degrees: number, limit: number): boolean {
  const step = (2 * limit) / FINEST_STEPS;
  const off = Math.abs(degrees - Math.round(degrees / step) * step);
  return Math.abs(degrees) <= limit && (off === 0 || off >= 1e-9);
}

function coordinates(limit: number): fc.Arbitrary<number> {
  const borders = range(1, 30).chain((bits) =>
    range(0, 2 ** bits).map((i) => (i / 2 ** bits) * 2 * limit - limit),
  );
  const nudges = fc.constantFrom(0, 0, -NUDGE, NUDGE);
  return fc
    .oneof(
      { withCrossShrink: true },
      range(-limit, limit),
      range(-limit * 1e4, limit * 1e4).map((n) => n / 1e4),
      fc.tuple(borders, nudges).map(([border, nudge]) => border + nudge),
      fc.tuple(fc.constantFrom(0, -limit, limit), nudges).map(([edge, nudge]) => edge + nudge),
    )
    .filter((degrees) => isFair(degrees, limit));
}

export const points = fc.record({
  lat: coordinates(90),
  lon: coordinates(180),
  precision: precisions,
});

/** Any cell, or one beside a pole, longitude 180 or the border of a much larger cell. */
export const hashes = fc.oneof(
  fc.string({ unit: fc.constantFrom(...ALPHABET.split("")), minLength: 1, maxLength: 12 }),
  points.map(({ lat, lon, precision }) => hashOf(lat, lon, precision)),
);

const wrapped = (lon: number): number => (Math.abs(lon) > 180 ? lon - Math.sign(lon) * 360 : lon);
const quarters = (min: number, max: number): fc.Arbitrary<number> =>
  range(4 * min, 4 * max).map((n) => n / 4);

/** A few cells around any cell. The edges lie on quarters of a cell, so many are on borders. */
const smallAreas = fc
  .tuple(hashes, quarters(-2, 1), quarters(-2, 1), quarters(0, 3), quarters(0, 3))
  .map(([hash, up, right, rows, columns]): Covering => {
    const cell = boxOf(hash);
    const [height, width] = [cell.north - cell.south, cell.east - cell.west];
    const area = {
      south: Math.max(-90, cell.south + up * height),
      west: wrapped(cell.west + right * width),
      north: Math.min(90, cell.south + (up + rows) * height),
      east: wrapped(cell.west + (right + columns) * width),
    };
    return { area, precision: hash.length };
  });

const wideAreas = fc
  .tuple(coordinates(90), coordinates(90), coordinates(180), coordinates(180), range(1, 2))
  .map(([a, b, west, east, precision]): Covering => {
    return { area: { south: Math.min(a, b), west, north: Math.max(a, b), east }, precision };
  });

/** Around almost the whole world, so that most start and end in the same column. */
const belts = fc
  .tuple(range(-90, 89), range(-179, 180), range(1, 2))
  .map(([south, west, precision]): Covering => {
    return { area: { south, west, north: south + 1, east: west - 1 }, precision };
  });

export const coverings = fc
  .oneof({ withCrossShrink: true }, wideAreas, { arbitrary: smallAreas, weight: 3 }, belts)
  .filter(({ area: { south, west, north, east } }) => {
    const isEmpty = south >= north || west === east || west - east === 360;
    return !isEmpty && isFair(south, 90) && isFair(north, 90);
  });

/** The corners of the map, and both sides of its center, at an odd and at the finest precision. */
export const EDGE_CELLS = ["0", "b", "p", "z", "s00", "7zz", "0".repeat(12), "z".repeat(12)];

export const EDGE_AREAS: Covering[] = [
  { area: { south: 0, west: 180, north: 45, east: -170 }, precision: 1 },
  { area: { south: 0, west: 170, north: 45, east: -180 }, precision: 1 },
  { area: WORLD, precision: 2 },
  // A speck around the point where four cells meet.
  ...[1, 12].map((precision) => ({
    area: { south: -NUDGE, west: -NUDGE, north: NUDGE, east: NUDGE },
    precision,
  })),
  { area: { south: 0, west: 180 - NUDGE, north: NUDGE, east: NUDGE - 180 }, precision: 12 },
];

const ACROSS_180 = { south: 0, west: 0, north: 45, east: -179 };
/** The height and width of a cell of precision 7, in degrees. */
const SIDE = 180 / 2 ** 17;
/** More cells in one row, and on one side of longitude 180, than a call can take as arguments. */
export const LONG_ROW = { south: 0, west: 0, north: SIDE, east: SIDE - 180 };
export const LIMITS = [
  { area: ACROSS_180, precision: 1, maxCells: 4, fits: false },
  ...EDGE_AREAS.flatMap(({ area, precision }) => {
    const { length } = cellsOf(area, precision);
    return length > 1 ? [{ area, precision, maxCells: length - 1, fits: false }] : [];
  }),
  // At precision 3, a cell is 180 / 128 degrees wide.
  { area: LONG_ROW, precision: 3, maxCells: 128 + 1, fits: true },
  { area: WORLD, precision: 12, maxCells: 100, fits: false },
];
