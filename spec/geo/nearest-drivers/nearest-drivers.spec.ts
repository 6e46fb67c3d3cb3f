/** Properties of `nearest-drivers`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, construct, defineSpec, notIntegersIn, system, within } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/geo/nearest-drivers/stub.ts";
import { moveCases, staleCases, tieCases } from "./cases.ts";
import { metersBetween, type Place, toleranceAt } from "./globe.ts";
import * as inputs from "./inputs.ts";
import { referee } from "./referee.ts";

/** Almost opposite places where the root rounds to more than 1, in the usual ways to compute it. */
const OPPOSITES = [
  [59.1738, -59.17380001],
  [57.695, -57.6950001],
].map(([a, b]): [Place, Place] => [
  { lat: a!, lon: 0 },
  { lat: b!, lon: 180 },
]);

defineSpec<typeof Stub>("nearest-drivers", ({ DriverIndex, haversine }, check) => {
  const indexes = system(
    { DriverIndex },
    (it, setup: inputs.Setup, { clock }) => {
      const index = new it.DriverIndex({ clock, staleMs: setup.staleMs });
      for (const [id, { lat, lon }] of inputs.fleetOf(setup)) index.update(id, lat, lon);
      return index;
    },
    { ignores: ["update"] },
  );
  const likeScan = indexes.refereedBy(referee);

  check.property(
    "distances",
    {
      claim: "haversine is accurate for any two places, however close or far",
      rule: [1, 4],
      points: 10,
      runs: 200,
      once: OPPOSITES.map((pair) => fc.constant(pair)),
    },
    inputs.pairs,
    ([a, b]) => {
      const meters = metersBetween(a, b);
      const slack = toleranceAt(meters);
      const what = `haversine(${a.lat}, ${a.lon}, ${b.lat}, ${b.lon})`;
      within(haversine(a.lat, a.lon, b.lat, b.lon), meters - slack, meters + slack, what);
    },
  );

  check.referee(
    "matches-model",
    {
      claim: "a search finds the same drivers as measuring the distance to everyone",
      rule: [2, 4],
      points: 25,
      runs: 30,
      once: [inputs.crowdedWorld, inputs.fractionsOfMeters],
    },
    inputs.inland,
    likeScan,
  );

  check.referee(
    "edges-of-the-map",
    {
      claim: "searches cross longitude 180 and the poles",
      rule: 5,
      points: 20,
      runs: 30,
      once: [inputs.rim],
    },
    inputs.edges,
    likeScan,
  );

  check.referee(
    "ties-by-id",
    {
      claim: "drivers at one position are all found, in ID order",
      rule: 3,
      points: 10,
      runs: 20,
      cases: tieCases({ DriverIndex }),
    },
    inputs.ties,
    likeScan,
  );

  check.referee(
    "one-position-each",
    {
      claim: "only a driver's last position counts, until removal",
      rule: 6,
      points: 10,
      runs: 20,
      cases: moveCases({ DriverIndex }),
    },
    inputs.mixed,
    likeScan,
  );

  check.referee(
    "stale-boundary",
    {
      claim: "a driver is live for exactly staleMs after an update",
      rule: 7,
      points: 15,
      runs: 30,
      cases: staleCases({ DriverIndex }),
    },
    inputs.stale,
    likeScan,
  );

  check.referee(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 8, points: 2, runs: 1, polish: true },
    inputs.steppingBack,
    likeScan,
  );

  check.referee(
    "odd-ids",
    { claim: "any string is an ID", rule: 8, points: 2, runs: 15, polish: true },
    inputs.mixed.with({ hostileKeys: true }),
    likeScan,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change an index", rule: 8, points: 3, runs: 10, polish: true },
    inputs.mixed.with({ setup: { fleet: [undefined] } }),
    indexes,
  );

  const clock = new VirtualClock();
  const badPlaces = [
    ...[90.001, -90.001, Number.NaN, Infinity].map((lat) => [lat, 0]),
    ...[180.001, -180.001, Number.NaN, -Infinity].map((lon) => [0, lon]),
  ];
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 9, points: 3, polish: true },
    {
      given: () => {
        const index = new DriverIndex({ clock, staleMs: 10 });
        index.update("a", 1, 2);
        return index;
      },
      unchanged: (index) => [index.size, index.nearest(0, 0, 5, Infinity)],
      RangeError: [
        ...badPlaces.map((place) => call("update", "a", ...place)),
        ...badPlaces.map((place) => call("nearest", ...place, 0, 100)),
        ...notIntegersIn(0, Infinity).map((k) => call("nearest", 0, 0, k, 100)),
        ...[-0.5, Number.NaN, -Infinity].map((meters) => call("nearest", 0, 0, 1, meters)),
      ],
    },
    {
      given: () => ({ DriverIndex }),
      RangeError: notIntegersIn(1, Infinity).map((staleMs) =>
        construct("DriverIndex", { clock, staleMs }),
      ),
    },
  );
});
