import {
  percentile,
  readGrowth,
  type Act,
  type OwnLimit,
  type Scene,
  type World,
} from "kata/harness/system";
import type { Point, Service } from "../../../katas/systems/uber-service/stub.ts";
import { MATCHED_MS, type City } from "./city.ts";
import { REPORT_EVERY_MS } from "./driver-app.ts";
import { waitMsOf, type Trip } from "./trip.ts";

const DRIVERS = 600;
const CITY_METERS = 10_000;
const METERS_PER_REPORT = 20;
const BAD_DAY_P99_MS = 1_000;
/** The bad day needs no whole city to show what goes wrong. */
const BAD_DAY_SHARE = 0.5;
const SOUTH_METERS = 7_000;
const VETERAN_TRIPS = 300;
/** A design that polls makes fewer trips, so that it stays under the limit on the calls of one run. */
const VETERAN_MAX_CALLS = 80_000;
const CENTER = { x: 5_000, y: 5_000 };
const GATE = { x: 5_400, y: 4_300 };
/** Riders come once every driver has reported. */
const RIDERS_MS: readonly [number, number] = [2_000, 6_000];
const TIMES = { warmUpMs: RIDERS_MS[0], endMs: RIDERS_MS[1], settleMs: MATCHED_MS + 1_000 };

type Stage = Scene<Service, City>;

/** A random point in a square around the center. */
function around({ random }: World<Service>, { x, y }: Point, sideMeters: number): Point {
  const offset = (): number => Math.floor((random.next() - 0.5) * sideMeters);
  return { x: x + offset(), y: y + offset() };
}

/** A random point of the city's whole width, between two values of `y`. */
function between({ random }: World<Service>, fromY: number, toY: number): Point {
  return { x: random.below(CITY_METERS), y: fromY + random.below(toY - fromY) };
}

/** The place of one of many drivers in a square, without the large gaps that chance leaves. */
function evenly(index: number, sideMeters: number): Point {
  // Multiples of these two numbers cover a square evenly, however many are taken.
  const offset = (step: number): number => Math.floor((((index * step) % 1) - 0.5) * sideMeters);
  return { x: CENTER.x + offset(0.754_877_666), y: CENTER.y + offset(0.569_840_291) };
}

function straightOn(angle: number): (from: Point) => Point {
  const step = (from: number, share: number): number =>
    Math.max(0, Math.min(CITY_METERS - 1, from + Math.round(METERS_PER_REPORT * share)));
  return ({ x, y }) => ({ x: step(x, Math.cos(angle)), y: step(y, Math.sin(angle)) });
}

function addDriver({ world, users }: Stage, place: Point): void {
  const move = straightOn(2 * Math.PI * world.random.next());
  const id = `driver${String(users.drivers.length + 1).padStart(6, "0")}`;
  users.addDriver(place, REPORT_EVERY_MS * world.random.next(), { move, id });
}

function request({ users }: Stage, pickup: Point): void {
  users.request(pickup, { isUnpopular: users.trips.size % 5 === 4 });
}

/** A `share` of the drivers covers that share of the city, so that fewer of them are not scarcer. */
function traffic(
  stage: Stage,
  { searches = 10, trips = 10, share = BAD_DAY_SHARE, endMs = TIMES.endMs },
): void {
  const { world } = stage;
  const within = (sideMeters: number): Point =>
    around(world, CENTER, sideMeters * Math.sqrt(share));
  const first = world.random.below(10_000);
  for (let count = 0; count < DRIVERS * share; count += 1) {
    addDriver(stage, evenly(first + count, CITY_METERS * Math.sqrt(share)));
  }
  world.arrivals(searches, RIDERS_MS, () => world.request("nearby", within(CITY_METERS)));
  world.arrivals(trips, RIDERS_MS, () => request(stage, within(0.9 * CITY_METERS)));
  matchAll(stage, endMs);
}

/** Drivers take their offers, and the run ends when every trip has one. */
function matchAll({ world, users }: Stage, endMs: number): void {
  users.takeOffers();
  const fromMs = world.nowMs + TIMES.warmUpMs;
  world.after(endMs, () => (isSwamped(world, fromMs) ? world.finish() : users.close()));
}

/** Whether the act has already failed on the p99 of its reports. Waiting for its trips would show nothing more. */
function isSwamped(world: World<Service>, fromMs: number): boolean {
  const reports = world.requestsTo("locate").filter(({ startMs }) => startMs >= fromMs);
  const latenciesMs = reports.map(({ startMs, endMs }) => Math.min(endMs, world.nowMs) - startMs);
  return percentile(latenciesMs, 0.98) > BAD_DAY_P99_MS;
}

/** If the wait never ends, the other limits fail only because of that. */
function followMatched(valueOf: (trip: Trip) => number): (stage: Stage) => string[] {
  return ({ users }) => (users.waitMs() === Infinity ? [] : users.followWorst(valueOf));
}

function waitWithin(limit: number): OwnLimit<Service, City> {
  return {
    label: "wait",
    unit: "ms",
    limit,
    measure: ({ users }) => users.waitMs(),
    explain: ({ users }) => users.followWorst(waitMsOf),
  };
}

function matching(waitMs: number, pickupMeters: number, asked: number): OwnLimit<Service, City>[] {
  return [
    waitWithin(waitMs),
    {
      label: "pickup",
      unit: "m",
      limit: pickupMeters,
      measure: ({ users }) => users.pickupMeters(),
      explain: followMatched(({ match }) => match?.meters ?? 0),
    },
    {
      label: "asked",
      unit: "drivers",
      limit: asked,
      measure: ({ users }) => users.askedPerTrip(),
      explain: followMatched((trip) => trip.asked.size),
    },
  ];
}

export const rushHour: Act<Service, City> = {
  story:
    "600 drivers send 300 reports a second. Riders make 60 searches and ask for 10 trips a second.",
  ...TIMES,
  dial: { what: "drivers, with their share of the riders", amount: DRIVERS },
  limits: matching(12_000, 500, 2),
  play(stage) {
    const share = stage.amount / DRIVERS;
    traffic(stage, { searches: 60 * share, trips: 10 * share, share });
  },
};

export const manyServers: Act<Service, City> = {
  story:
    "There are 400 instances and 64 shards, as if for many cities. 570 drivers are in the southern 7 km, where riders ask for 150 trips in 2 s. The other 30 are in the north, whose last kilometer makes 300 searches a second.",
  ...TIMES,
  model: { instances: 400, shards: 64 },
  limits: matching(15_000, 600, 3),
  maxBytesPerRequest: 3_000,
  play(stage) {
    const { world } = stage;
    const south = (): Point => between(world, 0, SOUTH_METERS);
    const north = (fromY: number): Point => between(world, fromY, CITY_METERS);
    for (let count = 0; count < DRIVERS; count += 1) {
      addDriver(stage, count % 20 === 0 ? north(SOUTH_METERS) : south());
    }
    // Few drivers are near these searches, so any index makes them cheap, however coarse or wordy it is.
    world.arrivals(300, RIDERS_MS, () => world.request("nearby", north(CITY_METERS - 1_000)));
    world.arrivals(75, [RIDERS_MS[0], RIDERS_MS[0] + 2_000], () => request(stage, south()));
    matchAll(stage, TIMES.endMs);
  },
};

export const stadium: Act<Service, City> = {
  story:
    "In 4 s, 60 riders ask for a trip within 50 m of one gate. The rest of the city makes 10 searches and asks for 1 trip a second.",
  ...TIMES,
  endMs: 9_000,
  dial: { what: "riders at the gate", amount: 60 },
  maxP99Ms: BAD_DAY_P99_MS,
  limits: matching(12_000, 2_000, 2),
  play(stage) {
    const { world, amount } = stage;
    traffic(stage, { trips: 1, endMs: 9_000 });
    world.after(RIDERS_MS[0], () => world.announce("the stadium empties"));
    world.arrivals(amount / 4, RIDERS_MS, () => request(stage, around(world, GATE, 70)));
  },
};

export const restarts: Act<Service, City> = {
  story:
    "At 10 searches and 10 trips a second, the instances crash one after the other, the cache restarts empty, and the queue delivers some messages twice.",
  ...TIMES,
  model: { duplicateShare: 0.3 },
  maxP99Ms: BAD_DAY_P99_MS,
  limits: matching(20_000, 1_200, 3),
  play(stage) {
    const { world } = stage;
    traffic(stage, {});
    for (const slot of [0, 1, 2, 3]) world.after(3_000 + 800 * slot, () => world.crash(slot));
    world.after(4_000, () => world.emptyCache());
  },
};

export const moreMachines: Act<Service, City> = {
  story:
    "On 8 shards, 75 drivers cover an eighth of the city, and riders ask for 10 trips a second. Then the same at 8 times the size.",
  ...TIMES,
  model: { shards: 8 },
  secondSize: 8,
  limits: [waitWithin(15_000)],
  maxP99Ms: BAD_DAY_P99_MS,
  play: (stage) =>
    traffic(stage, { searches: stage.amount, trips: 10 * stage.amount, share: stage.amount / 8 }),
};

export const longUptime: Act<Service, City> = {
  story:
    "One instance, which runs 32 jobs at a time, serves 16 shards for 140 s. Each second, 6 new drivers come, drive one trip and leave, 6 others report once and leave, and riders make 6 searches.",
  endMs: 140_000,
  model: { instances: 1, shards: 16, workers: 32 },
  maxP99Ms: BAD_DAY_P99_MS,
  maxMemoryGrowth: 200,
  limits: [readGrowth()],
  play({ world, users }) {
    users.takeOffers(500);
    world.arrivals(6, [0, 140_000], () => {
      // Every driver is within reach of every rider, and the passers-by are not.
      const place = around(world, { x: 3_000, y: 3_000 }, 2_000);
      users.addDriver(place, 0).leavesAfterTrip = true;
      world.after(3_000, () => users.request(place, {}));
      const driver = `passer${users.drivers.length}`;
      world.request("locate", { driver, ...between(world, 9_000, CITY_METERS) });
      world.request("nearby", between(world, 9_000, CITY_METERS));
    });
  },
};

export const veteran: Act<Service, City> = {
  story:
    "On one instance, the city's only driver makes up to 300 short trips from one spot, one after the other.",
  endMs: 1_800_000,
  model: { instances: 1 },
  maxP99Ms: BAD_DAY_P99_MS,
  limits: [readGrowth()],
  play({ world, users }) {
    users.takeOffers(100);
    const driver = users.addDriver(GATE, 0);
    const requestWhenFree = (): void => {
      const { size } = users.trips;
      if (size === VETERAN_TRIPS || world.datacenter.network.calls.length > VETERAN_MAX_CALLS)
        return users.close();
      if (driver.isFree && users.waitingTrips.length === 0)
        users.request(GATE, { trip: `trip${String(size + 1).padStart(8, "0")}` });
      world.after(REPORT_EVERY_MS, requestWhenFree);
    };
    world.after(REPORT_EVERY_MS / 2, requestWhenFree);
  },
};
