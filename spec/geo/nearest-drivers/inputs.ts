/** Scripts of calls for `nearest-drivers`. Drivers and searches share one region. */
import fc from "fast-check";
import { arg, call, callAt, scripts, type Script, type Step } from "kata/harness";
import { SeededRandom } from "kata/kit";
import { moved, type Place, scattered } from "./globe.ts";

type Fleet = Place & { readonly degrees: number; readonly drivers: number };

export interface Setup {
  readonly staleMs: number;
  /** Drivers who report at time 0. */
  readonly fleet?: Fleet;
}

function placesIn(fleet: Fleet, length: number, seed: number): Place[] {
  const random = new SeededRandom(seed);
  return Array.from({ length }, () => scattered(fleet, fleet.degrees, random));
}

export function fleetOf({ fleet }: Setup): [string, Place][] {
  return fleet ? placesIn(fleet, fleet.drivers, 1).map((place, i) => [`d${i}`, place]) : [];
}

const TOWN = { lat: 50, lon: 8, degrees: 0.1, drivers: 40 };
const id = arg.key(["a", "b", "d0", "d1"]);
const lat = arg.value([50, 50.01, 49.9], [0, 90, -90]);
const lon = arg.oneOf([8, 8.02], [0, 180, -180]);
const k = arg.integer(0, Infinity, [5, 1, 2, 3, 10, 20]);
const meters = arg.oneOf([Infinity, 0, 2_000, 3e7], [0.5]);

export const mixed = scripts<Setup>({
  setup: { staleMs: arg.integer(1, 1e10, [10, 2, 100]), fleet: arg.optional([TOWN]) },
  writes: { update: [5, id, lat, lon], remove: [1, id] },
  reads: { nearest: [3, lat, lon, k, meters], size: 1 },
  gapsMs: [0, 0, 0, 1, 4, 5, 9],
  historySteps: 400,
  maxSize: 5_000,
});

/** Calls in the region of a fleet, and searches from beside it and from the opposite side. */
function around(fleet: Fleet): fc.Arbitrary<Script<Setup, Step>> {
  const places = placesIn(fleet, 8, 2);
  const riders = [...places, moved(fleet, 0, 3 * fleet.degrees), moved(fleet, -2 * fleet.lat, 180)];
  const axes = (all: Place[]): number[][] => [all.map((it) => it.lat), all.map((it) => it.lon)];
  const radii = [0, 0.3, 0.7, 1.5, 3].map((reach) => Math.round(reach * fleet.degrees * 111_000));
  return mixed.with({
    setup: { fleet: [fleet] },
    writes: { update: [3, id, ...axes(places)] },
    reads: { nearest: [6, ...axes(riders), k, [Infinity, 3e7, ...radii]] },
    gapsMs: [],
    maxSteps: 20,
  });
}

const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
const sizes = { degrees: fc.constantFrom(1, 0.1, 0.01, 0.0001, 10), drivers: range(0, 120) };

export const inland = fc
  .record({ lat: range(-75, 75), lon: range(-140, 140), ...sizes })
  .chain(around);

export const edges = fc
  .oneof(
    fc.record({ lat: range(-75, 75), lon: fc.constantFrom(180, -180), ...sizes }),
    fc.record({ lat: fc.constantFrom(90, -90, 89.99, -89.5, 85), lon: range(-180, 180), ...sizes }),
  )
  .chain(around);

const WORLD = { lat: 0, lon: 0, degrees: 90, drivers: 50 };
export const crowdedWorld = around({ ...WORLD, drivers: 1_000 });

const RIM = [-90, 0, 45, 89.9, 90].flatMap((north) => [-180, 0, 180].map((east) => [north, east]));
/** Drivers and searches on and beside the poles, and on both sides of longitude 180. */
export const rim = fc.constant({
  setup: { staleMs: 10, fleet: WORLD },
  steps: [
    ...RIM.map((place, i) => call("update", `rim${i}`, ...place)),
    ...RIM.flatMap((place) => [0, 10, 3e4, Infinity].map((m) => call("nearest", ...place, 9, m))),
  ],
});

/** Drivers about 11 cm apart, and radii that end between them. */
export const fractionsOfMeters = fc.constant({
  setup: { staleMs: 10 },
  steps: [
    ...Array.from({ length: 15 }, (_, i) => call("update", `d${i}`, 50 + (15 - i) / 1e6, 8)),
    ...[0.05, 0.3, 0.7, 1.25, 1.5].map((maxMeters) => call("nearest", 50, 8, 20, maxMeters)),
  ],
});

/** The whole fleet waits at one position. */
export const ties = mixed.with({
  setup: { fleet: [0, 3, 80].map((drivers) => ({ ...TOWN, degrees: 0, drivers })) },
  gapsMs: [],
  stories: [
    {
      setup: { staleMs: 10, fleet: { ...TOWN, degrees: 0, drivers: 1_100 } },
      steps: [call("update", "a", 50, 8), call("nearest", 50, 8, 3, 0), call("size")],
    },
    {
      // Neither a locale nor the order of code points agrees with `<` here.
      setup: { staleMs: 10 },
      steps: [
        ...["ｚ", "𠮷", "é", "z", "Z", "9", "10"].map((driver) => call("update", driver, 50, 8)),
        ...[7, 6, 1].map((most) => call("nearest", 50, 8, most, 0)),
      ],
    },
  ],
});

/** A parked driver reports again, and so outlives one who came later. */
export const stale = mixed.with({
  stories: [0, 1_700_000_000_000, 1e15 - 12].map((startMs) => ({
    setup: { staleMs: 10 },
    steps: [
      ...["a", "b", "a"].map((driver, ms) => callAt(startMs + ms, "update", driver, 50, 8)),
      ...[10, 11, 12].map((ms) => callAt(startMs + ms, "nearest", 50, 8, 5, Infinity)),
    ],
  })),
});

/** The clock steps back only after an update, which must have read it. */
export const steppingBack = fc.constant({
  setup: { staleMs: 10 },
  steps: [
    callAt(90, "update", "a", 50, 8),
    callAt(100, "update", "b", 50, 8),
    callAt(95, "update", "c", 50, 8),
    ...[95, 109, 110].map((ms) => callAt(ms, "nearest", 50, 8, 5, Infinity)),
  ],
});

const anywhere = fc.record({
  lat: fc.oneof(
    range(-9e5, 9e5).map((n) => n / 1e4),
    fc.constantFrom(0, 90, -90),
  ),
  lon: fc.oneof(
    range(-18e5, 18e5).map((n) => n / 1e4),
    fc.constantFrom(0, 180, -180),
  ),
});
const nudges = fc.constantFrom(0, 1e-8, -1e-7, 1e-6, -1e-3);
/** Unrelated, almost the same, or almost opposite. */
export const pairs = fc.oneof(
  fc.tuple(anywhere, anywhere),
  fc
    .tuple(anywhere, nudges, nudges, fc.boolean())
    .map(([a, north, east, isOpposite]): [Place, Place] => [
      a,
      moved(isOpposite ? moved(a, -2 * a.lat, 180) : a, north, east),
    ]),
);
