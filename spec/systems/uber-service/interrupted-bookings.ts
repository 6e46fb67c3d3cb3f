import type { Scenarios, Scene, World } from "kata/harness/system";
import type { Service } from "../../../katas/systems/uber-service/stub.ts";
import { MATCHED_MS, type City } from "./city.ts";

type Stage = Scene<Service, City>;

const PICKUP = { x: 4_995, y: 4_995 };
const LOOK_EVERY_MS = 100;
/** After a calm `accept` has ended, but before a failed one is repeated, or the winner may finish. */
const LATER_MS = 50;
/** Long enough for an ignored offer to reach the other driver, and for the booking. */
const BOOKED_MS = 12_000;
const TRIP_MS = 5_000;

/** Does each thing as soon as its condition holds, one after the other. */
function inTurn(
  world: World<Service>,
  turns: readonly (readonly [isDue: () => boolean, action: () => void])[],
): void {
  const [turn, ...rest] = turns;
  if (turn === undefined) return;
  const [isDue, action] = turn;
  const isNow = isDue();
  if (isNow) action();
  world.after(LOOK_EVERY_MS, () => inTurn(world, isNow ? rest : turns));
}

/**
 * The drivers wait until all have seen a trip, and accept it on different instances, `gapMs` apart.
 * The winner finishes. Then they go offline, so that the story has few calls besides those of the booking.
 */
function booking(driverCount: number, gapMs = 0): (stage: Stage) => void {
  return ({ world, users }) => {
    if (users.trips.size > 0) return;
    const { drivers } = users;
    for (let at = 0; at < driverCount; at += 1) {
      users.addDriver({ x: 4_990 + 40 * at, y: 4_990 + 40 * at }, 300 * at);
    }
    users.request(PICKUP, { via: 0 });
    const accept = (): void =>
      drivers.forEach((driver, at) => world.after(gapMs * at, () => driver.accept("t1", at)));
    const goOffline = (): void => {
      if (!users.isTakingOffers) for (const driver of drivers) driver.isOnline = false;
    };
    inTurn(world, [
      [() => drivers.every(({ seen }) => seen.has("t1")), accept],
      [() => drivers.every((it) => !it.isAccepting), () => drivers.forEach((it) => it.finish(0))],
      [() => drivers.every(({ isFree }) => isFree), goOffline],
    ]);
  };
}

/**
 * Each story moves at the pace of the service, so it has few calls. Only a design that polls reaches
 * `maxFaults`, and what is cut then are the late repeats of its polls.
 */
export const interruptedBookings: Scenarios<Service, City, "oneAccepts" | "twoRace" | "twoInTurn"> =
  {
    steps: { oneAccepts: booking(1), twoRace: booking(2), twoInTurn: booking(2, LATER_MS) },
    stories: [["oneAccepts"], ["twoRace"], ["twoInTurn"]],
    maxSteps: 2,
    maxFaults: 500,
    history: { steps: [] },
    settleMs: BOOKED_MS,
    endingMs: MATCHED_MS + 3_000,
    /** Each driver must take a new trip, which shows one who is stuck. A story that has stalled only ends its own. */
    ending({ users }) {
      const resting = users.drivers.filter(({ isOnline }) => !isOnline);
      for (const driver of resting) driver.isOnline = true;
      // Both rivals may have been refused, and then the first trip still needs one of them.
      const isOpen = users.trips.get("t1")?.match === undefined;
      for (let via = Number(isOpen); via < resting.length; via += 1) users.request(PICKUP, { via });
      users.takeOffers(resting.length > 0 ? Infinity : TRIP_MS);
      users.close();
    },
  };
