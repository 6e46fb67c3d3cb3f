import { defineSpec } from "kata/harness";
import { systemChecks } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/uber-service/stub.ts";
import {
  longUptime,
  manyServers,
  moreMachines,
  restarts,
  rushHour,
  stadium,
  veteran,
} from "./acts.ts";
import { City } from "./city.ts";
import { interruptedBookings } from "./interrupted-bookings.ts";
import {
  busyDriver,
  movingDrivers,
  rivals,
  sharedPositions,
  trips,
  waitingTrips,
} from "./scenarios.ts";

defineSpec<typeof Stub>("uber-service", (_, check) => {
  const { scenarios, act } = systemChecks<Stub.Service, City>(check, {
    model: { shards: 4 },
    users: (world) => new City(world),
    // Positions are stale in seconds, so each act builds its own.
    data: { forMs: 1, load: () => {} },
  });

  scenarios(
    "finds-drivers",
    {
      claim: "a search lists the drivers within 1 km, and no others",
      rule: 1,
      points: 8,
      runs: 10,
      swarmRuns: 0,
    },
    movingDrivers,
  );
  scenarios(
    "matches",
    {
      claim: "every trip gets one driver, and every driver one trip",
      rule: [2, 3, 4, 5],
      points: 13,
      runs: 15,
    },
    trips,
  );

  scenarios(
    "shares-positions",
    {
      claim: "every instance finds every driver, soon after any fault",
      rule: [1, 6],
      points: 6,
      runs: 1,
    },
    sharedPositions,
  );
  scenarios(
    "books-once",
    {
      claim: "races between instances book nobody twice",
      rule: [2, 3, 4, 5, 6],
      points: 7,
      runs: 10,
    },
    rivals,
  );
  scenarios(
    "finishes-bookings",
    {
      claim: "a booking that fails halfway leaves nobody stuck",
      rule: [2, 3, 4, 5, 6],
      points: 8,
      runs: 1,
      // A design that polls is played 500 times for each story.
      limitMs: 20_000,
    },
    interruptedBookings,
  );
  scenarios(
    "loses-no-trip",
    {
      claim: "a waiting trip outlives its instance and the cache",
      rule: [2, 3, 4, 5, 6],
      points: 8,
      runs: 1,
    },
    waitingTrips,
  );
  scenarios(
    "bookings-last",
    {
      claim: "a lost cache or a late copy of a request changes no booking",
      rule: [2, 3, 4, 5, 6],
      points: 6,
      runs: 1,
    },
    busyDriver,
  );

  act(
    "rush-hour",
    { claim: "reports spare the table, and riders get a near driver", rule: 7, points: 11 },
    rushHour,
  );
  act(
    "many-servers",
    {
      claim: "an instance reads only what it needs, and bookings spread over the shards",
      rule: 7,
      points: 8,
    },
    manyServers,
  );
  act(
    "more-machines",
    { claim: "8 times the machines serve 8 times the trips", rule: 7, points: 4 },
    moreMachines,
  );

  act(
    "stadium",
    { claim: "a crowd spreads over the drivers around it", rule: 8, points: 8 },
    stadium,
  );
  act("restarts", { claim: "matching goes on through restarts", rule: 8, points: 7 }, restarts);
  act(
    "long-uptime",
    { claim: "an instance forgets finished trips, and drivers who have left", rule: 8, points: 4 },
    longUptime,
  );
  act(
    "veteran",
    { claim: "a booking does not read all the earlier trips", rule: 8, points: 2 },
    veteran,
  );
});
