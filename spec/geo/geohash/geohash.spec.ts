/** Properties of `geohash`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  defineSpec,
  equal,
  fail,
  neighbors as edits,
  notIntegersIn,
  stringify,
  verbatim,
} from "kata/harness";
import type * as Stub from "../../../katas/geo/geohash/stub.ts";
import { coverings, EDGE_AREAS, EDGE_CELLS, hashes, LIMITS, LONG_ROW, points } from "./inputs.ts";
import { boxOf, cellsOf, hashOf, neighborsOf, WORLD } from "./model.ts";

/** Published hashes, which do not depend on the model. */
const KNOWN = [
  { lat: 42.6, lon: -5.6, hash: "ezs42" },
  // MySQL and geohash.org, quoted in wdm0006/pygeohash#16.
  { lat: 0, lon: -5.6, hash: "ebh00" },
  // PostGIS, quoted in chrisveness/latlon-geohash#2.
  { lat: 37.25, lon: 123.75, hash: "wy85bj0hbp21" },
  // elastic/elasticsearch#22163.
  { lat: 90, lon: 180, hash: "zzzzzzzzzzzz" },
];

defineSpec<typeof Stub>("geohash", (subject, check) => {
  const { encode, bounds, decode, neighbors, cover } = subject;

  check.vector(
    "known-hashes",
    { claim: "known places get their published hashes", rule: [1, 2], points: 5 },
    KNOWN,
    ({ lat, lon, hash }) =>
      equal(encode(lat, lon, hash.length), hash, `encode(${lat}, ${lon}, ${hash.length})`),
  );

  check.property(
    "matches-model",
    {
      claim: "encode matches halving the world bit by bit",
      rule: [1, 2],
      points: 25,
      runs: 400,
      examples: [{ lat: -0, lon: -0, precision: 12 }],
    },
    points,
    ({ lat, lon, precision }) => {
      const what = `encode(${lat}, ${lon}, ${precision})`;
      equal(encode(lat, lon, precision), hashOf(lat, lon, precision), what);
    },
  );

  check.property(
    "exact-cells",
    { claim: "bounds and decode give a cell's exact edges and center", rule: 3, points: 15 },
    hashes,
    (hash) => {
      const box = boxOf(hash);
      const center = { lat: (box.south + box.north) / 2, lon: (box.west + box.east) / 2 };
      equal(bounds(hash), box, `bounds("${hash}")`);
      equal(decode(hash), center, `decode("${hash}")`);
    },
  );

  check.property(
    "neighbor-geometry",
    {
      claim: "neighbors are the cells one step away, across longitude 180 but not across a pole",
      rule: 4,
      points: 20,
      examples: EDGE_CELLS,
    },
    hashes,
    (hash) => equal(neighbors(hash), neighborsOf(hash), `neighbors("${hash}")`),
  );

  check.property(
    "cover-exact",
    {
      claim: "cover lists exactly the overlapping cells, in order",
      rule: 5,
      points: 20,
      runs: 150,
      examples: EDGE_AREAS,
    },
    coverings,
    ({ area, precision }) => {
      const cells = cellsOf(area, precision);
      for (const maxCells of [2 ** 40, 2 ** 31, cells.length]) {
        const what = `cover(${stringify(area)}, ${precision}, ${maxCells})`;
        equal(cover({ ...area }, precision, maxCells), cells, what);
      }
    },
  );

  const judgeLimit = ({ area, precision, maxCells, fits }: (typeof LIMITS)[number]): void => {
    const what = `cover(${stringify(area)}, ${precision}, ${maxCells})`;
    let cells: string[];
    if (fits) {
      cells = cover({ ...area }, precision, maxCells);
      equal(cells.length, maxCells, `${what}.length`);
      const misplaced = cells.find((cell, i) => i > 0 && cell <= cells[i - 1]!);
      return equal(misplaced, undefined, `the first cell of ${what} that is out of order`);
    }
    try {
      cells = cover({ ...area }, precision, maxCells);
    } catch {
      // Which class it throws is polish.
      return;
    }
    fail(what, "an error", `${cells.length} cells`);
  };
  check.vector(
    "cell-limit",
    {
      claim: "cover returns up to maxCells cells, and throws beyond that",
      rule: 6,
      points: 5,
      cases: {
        "a row of 131,073 cells": () =>
          judgeLimit({ area: LONG_ROW, precision: 7, maxCells: 2 ** 17 + 1, fits: true }),
      },
    },
    LIMITS,
    judgeLimit,
  );

  check.vector(
    "upper-case",
    { claim: "a hash may be given in upper case", rule: 7, points: 2, polish: true },
    ["EZS42", "bCdEfGhJkMnP", "QRSTUVWXYZ"],
    (hash) => {
      for (const [name, ask] of Object.entries({ bounds, decode, neighbors })) {
        equal(ask(hash), ask(hash.toLowerCase()), `${name}("${hash}")`);
      }
    },
  );

  check.property(
    "no-state",
    { claim: "no result or argument is shared", rule: 9, points: 4, runs: 20, polish: true },
    fc.record({ hash: hashes, other: hashes, covering: coverings }),
    ({ hash, other, covering: { area, precision } }) => {
      const coverCell = (cell: string): string[] => cover(boxOf(cell), cell.length, 1);
      for (const [name, ask] of Object.entries({ bounds, decode, neighbors, cover: coverCell })) {
        const what = `the result of ${name} for "${hash}"`;
        const result = ask(hash);
        const before = verbatim(stringify(result));
        ask(other);
        equal(verbatim(stringify(result)), before, `${what}, after a call for "${other}"`);
        // A cache may copy its first answer and share the later ones.
        for (const held of [result, ask(hash), ask(hash)]) {
          for (const key of Object.keys(held)) Reflect.set(held, key, "changed");
        }
        equal(verbatim(stringify(ask(hash))), before, `${what}, after the caller changed it`);
      }
      const lent = { ...area };
      cover(lent, precision, 2_000);
      equal(lent, area, "the area after cover");
    },
  );

  const area = { south: 0, west: 0, north: 1, east: 1 };
  const badLats = [90.001, -90.001, Number.NaN, Infinity];
  const badLons = [180.001, -180.001, Number.NaN, -Infinity];
  const badAreas = [
    ...badLats.flatMap((lat) => [{ south: lat }, { north: lat }]),
    ...badLons.flatMap((lon) => [{ west: lon }, { east: lon }]),
    { south: 1 },
    { south: 2 },
    { west: 1 },
    { west: 180, east: -180 },
  ];
  const badHashes = [
    "",
    "s".repeat(13),
    ..."ailoAILO".split("").flatMap((letter) => [letter, `s${letter}s`]),
    // This leaves out the Kelvin sign too, whose lower case is "k".
    ...edits("s0").filter((hash) => !/^[0-9b-hjkmnp-z]+$/.test(hash.toLowerCase())),
  ];
  check.refuses(
    "bad-input",
    { claim: "bad input is refused with the right error", rule: 8, points: 4, polish: true },
    {
      given: () => subject,
      TypeError: badHashes.flatMap((hash) => [
        call("bounds", hash),
        call("decode", hash),
        call("neighbors", hash),
      ]),
      RangeError: [
        ...badLats.map((lat) => call("encode", lat, 0, 5)),
        ...badLons.map((lon) => call("encode", 0, lon, 5)),
        ...notIntegersIn(1, 12).map((precision) => call("encode", 0, 0, precision)),
        ...notIntegersIn(1, 12).map((precision) => call("cover", area, precision, 100)),
        ...notIntegersIn(1, Infinity).map((maxCells) => call("cover", area, 1, maxCells)),
        ...badAreas.map((change) => call("cover", { ...area, ...change }, 1, 100)),
        call("cover", WORLD, 1, 31),
      ],
    },
  );
});
