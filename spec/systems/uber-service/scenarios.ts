import type { Scenarios, Scene } from "kata/harness/system";
import type { Point, Service } from "../../../katas/systems/uber-service/stub.ts";
import { MATCHED_MS, type City } from "./city.ts";
import { RECOVERY_MS } from "./wrong-searches.ts";

type Stage = Scene<Service, City>;
type Step = Stage & { readonly via: number };
type Family<Name extends string> = Scenarios<Service, City, Name>;

/** Next to a corner of most grids. */
const CENTER = { x: 4_995, y: 4_995 };
const SUBURB = { x: 7_900, y: 5_000 };
/** One for each driver, so that every trip can be matched in time. */
const MAX_WAITING_TRIPS = 2;
const MAX_CROWD = 120;
const TRIP_MS = 5_000;
/** Long enough for an ignored offer to reach the other driver. */
const BOTH_ASKED_MS = 10_500;

function twoDrivers({ users }: Stage): void {
  users.addDriver({ x: 4_990, y: 4_990 }, 0);
  users.addDriver({ x: 5_030, y: 5_030 }, 300);
}

function requestFrom(pickup: Point): (step: Step) => void {
  return ({ users, via }) => {
    const hasRoom =
      users.waitingTrips.length < MAX_WAITING_TRIPS && users.trips.get("t1")?.isUnpopular !== true;
    if (hasRoom) users.request(pickup, { via });
  };
}

/** Such a trip stays the only one. Two could keep each other from the one driver who would take them. */
function ignoredFrom(pickup: Point): (step: Step) => void {
  return ({ users, via }) => {
    if (users.trips.size === 0) users.request(pickup, { isUnpopular: true, via });
  };
}

function requestAgain({ world, via }: Step): void {
  const [first] = world.requestsTo("request");
  if (first !== undefined) world.request("request", first.args, { via });
}

/** The driver accepts every offer that they have ever seen, all at once, on the instances in turn. */
function acceptsAll(index: number): (step: Step) => void {
  return ({ users, via }) => {
    const driver = users.drivers[index]!;
    [...driver.seen].forEach((trip, at) => driver.accept(trip, via + at));
  };
}

function moves(index: number, place: Point): (step: Step) => void {
  return ({ users }) => void (users.drivers[index]!.place = place);
}

const request = requestFrom(CENTER);
const [d1Accepts, d2Accepts] = [acceptsAll(0), acceptsAll(1)];
const finish = ({ users, via }: Step): void => users.drivers.forEach((it) => it.finish(via));
const search = ({ world, via }: Step): void => void world.request("nearby", CENTER, { via });
const emptyCache = ({ world }: Step): void => world.emptyCache();
const crash = ({ world, via }: Step): void => world.crash(via);

/** At last the drivers take what comes, which shows a lost trip or a driver who is stuck. */
const MATCHED_AT_THE_END = {
  opening: twoDrivers,
  pausesMs: [0, 100, 2_500, 2_500, 6_500],
  settleMs: 700,
  endingMs: MATCHED_MS + 3_000,
  ending({ users }: Stage): void {
    users.takeOffers(TRIP_MS);
    users.close();
  },
};

export const movingDrivers: Family<
  "search" | "d1Crosses" | "d2Leaves" | "d3GoesOffline" | "crowdPasses"
> = {
  instances: 1,
  faults: false,
  opening({ users }) {
    users.addDriver({ x: 4_990, y: 4_990 }, 0);
    users.addDriver({ x: 5_695, y: 5_695 }, 200);
    users.addDriver({ x: 3_999, y: 4_995 }, 400);
    // Inside the square around the search, but outside its circle.
    users.addDriver({ x: 5_710, y: 4_280 }, 600);
  },
  steps: {
    search,
    d1Crosses: moves(0, { x: 5_005, y: 5_005 }),
    d2Leaves: moves(1, { x: 5_710, y: 5_710 }),
    crowdPasses({ world, users }) {
      // A crowd is costly, so it comes only at the start, and each driver reports only once.
      const known = users.drivers.length;
      if (world.requestsTo("locate").length > known || world.requestsTo("nearby").length > 0)
        return;
      for (let at = known; at < MAX_CROWD; at += 1)
        users.addDriver({ x: 4_500 + at, y: 4_500 }, 15 * at);
      world.after(2_000, () => {
        for (const driver of users.drivers.slice(known)) driver.isOnline = false;
      });
    },
    d3GoesOffline: ({ users }) => void (users.drivers[2]!.isOnline = false),
  },
  pausesMs: [0, 700, 1_500, 6_500],
  stories: [
    [1_000, "search", "d1Crosses", 1_500, "search"],
    ["d2Leaves", "d3GoesOffline", 6_000, "search"],
    ["crowdPasses", 2_900, "search"],
  ],
  settleMs: 1_500,
  ending: (stage) => search({ ...stage, via: 0 }),
};

type Booking = "request" | "d1Accepts" | "d2Accepts" | "finish";

export const trips: Family<
  Booking | "requestFar" | "requestIgnored" | "requestIgnoredFar" | "requestAgain"
> = {
  ...MATCHED_AT_THE_END,
  instances: 1,
  faults: false,
  steps: {
    request,
    requestFar: requestFrom(SUBURB),
    requestIgnored: ignoredFrom(CENTER),
    // Both drivers are just within 3,000 m, on a diagonal.
    requestIgnoredFar: ignoredFrom({ x: 2_910, y: 2_910 }),
    requestAgain,
    d1Accepts,
    d2Accepts,
    finish,
  },
  stories: [
    ["requestFar"],
    ["requestIgnored"],
    ["request", 60_000],
    ["request", BOTH_ASKED_MS, "d1Accepts", "d2Accepts", 100, "request"],
    ["request", "request", BOTH_ASKED_MS, "d1Accepts"],
    ["request", 3_500, "d1Accepts", 100, "finish", 6_500, "request"],
    ["request", BOTH_ASKED_MS, "d1Accepts", 100, "finish", "requestAgain", 100, "d2Accepts"],
    ["requestIgnoredFar"],
  ],
};

export const sharedPositions: Family<"crash" | "emptyCache"> = {
  opening: twoDrivers,
  steps: { crash, emptyCache },
  maxSteps: 2,
  maxFaults: 30,
  stories: [[]],
  settleMs: 0,
  // The search waits until no fault excuses a missing driver.
  endingMs: RECOVERY_MS + 600,
  ending(stage) {
    for (const via of [0, 1]) stage.world.after(RECOVERY_MS + 500, () => search({ ...stage, via }));
  },
};

export const rivals: Family<Booking | "emptyCache" | "crash"> = {
  ...MATCHED_AT_THE_END,
  faults: false,
  steps: { request, d1Accepts, d2Accepts, finish, emptyCache, crash },
  stories: [
    ["request", BOTH_ASKED_MS, "d1Accepts", "d2Accepts@2", 100, "request"],
    ["request", "request@2", BOTH_ASKED_MS, "d1Accepts"],
    ["request", "request@2", BOTH_ASKED_MS, "d1Accepts", "d2Accepts@2"],
    ["request", BOTH_ASKED_MS, "d1Accepts", 100, "emptyCache", "crash", "d2Accepts@2"],
  ],
};

export const waitingTrips: Family<"request" | "requestFar" | "crash" | "emptyCache"> = {
  ...MATCHED_AT_THE_END,
  steps: { request, requestFar: requestFrom(SUBURB), crash, emptyCache },
  maxSteps: 3,
  maxFaults: 70,
  history: { steps: [] },
  pausesMs: [0, 100, 2_500],
  stories: [["requestFar", 700, "crash", "crash@2", "emptyCache"]],
};

/** The driver accepts one offer that they have seen, of a trip that still waits. */
function d1AcceptsOne({ users, via }: Step): void {
  const driver = users.drivers[0]!;
  const trip = users.waitingTrips.find(({ id }) => driver.seen.has(id));
  if (trip !== undefined) driver.accept(trip.id, via);
}

function d2AcceptsFirst({ users, via }: Step): void {
  const driver = users.drivers[1]!;
  if (driver.seen.has("t1")) driver.accept("t1", via);
}

function d1Works(step: Step): void {
  finish(step);
  step.world.after(100, () => d1AcceptsOne(step));
  step.world.after(200, () => request(step));
}

/** Only hardships are tried here. They put a lost cache or a late copy between two bookings of one driver. */
export const busyDriver: Family<
  "request" | "d1AcceptsOne" | "d1Works" | "d2AcceptsFirst" | "finish"
> = {
  ...MATCHED_AT_THE_END,
  steps: { request, d1AcceptsOne, d1Works, d2AcceptsFirst, finish },
  maxSteps: 2,
  maxFaults: 0,
  history: { steps: ["d1Works"], length: 120, gapMs: 3_000 },
  stories: [
    [
      ...(["request", BOTH_ASKED_MS, "d1AcceptsOne", 100, "finish@2", 100] as const),
      ...([
        "request",
        "request@2",
        2 * BOTH_ASKED_MS,
        "d1AcceptsOne",
        100,
        "d1AcceptsOne@2",
        "d2AcceptsFirst",
      ] as const),
    ],
  ],
};
