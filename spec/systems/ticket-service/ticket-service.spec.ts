import { defineSpec } from "kata/harness";
import { systemChecks, type Data } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/ticket-service/stub.ts";
import {
  events,
  coldMap,
  longUptime,
  manyEvents,
  manyLines,
  onSale,
  polledMap,
  restarts,
} from "./acts.ts";
import { Fans } from "./fans.ts";
import { longHistory, oldLine, pastFans, pastHolds } from "./old-events.ts";
import { closeCalls, holdLives, line, races, retries } from "./scenarios.ts";

defineSpec<typeof Stub>("ticket-service", (_, check) => {
  const withData = (data: Data<Stub.Service, Fans>) =>
    systemChecks<Stub.Service, Fans>(check, {
      model: { shards: 64 },
      users: (world, earlier) => new Fans(world, earlier),
      data,
    });
  const { scenarios, act } = withData(events);

  scenarios(
    "sells-seats",
    {
      claim: "a hold keeps its seats until it is bought, is released or expires",
      rule: [1, 2, 3, 4, 5],
      points: 8,
    },
    holdLives,
  );
  scenarios(
    "one-owner",
    {
      claim: "every free seat can be had, and no seat goes to two fans",
      rule: [1, 2, 3, 4, 5],
      points: 8,
      runs: 12,
    },
    races,
  );

  scenarios(
    "retries",
    {
      claim: "a retry gets the first answer and changes nothing, whatever failed",
      rule: [1, 2, 3, 4, 5, 6, 7],
      points: 12,
    },
    retries,
  );
  scenarios(
    "close-calls",
    {
      claim: "a slow or crashed request neither sells a seat twice nor leaves it stuck",
      rule: [2, 3, 4, 5, 6, 7],
      points: 12,
    },
    closeCalls,
  );

  act(
    "polled-map",
    { claim: "polling the map does not overload the event's shard", rule: 8, points: 8 },
    polledMap,
  );
  act(
    "cold-map",
    { claim: "a crowd of misses does not stampede the table", rule: 8, points: 7 },
    coldMap,
  );
  withData(pastHolds).act(
    "long-history",
    { claim: "a request does not read the event's past holds", rule: 8, points: 3 },
    longHistory,
  );
  act(
    "many-events",
    { claim: "8 times the machines sell 8 times the tickets", rule: 8, points: 5 },
    manyEvents,
  );

  scenarios(
    "fair-line",
    {
      claim: "fans keep their turns, and get in by order of arrival at the event's pace",
      rule: [2, 6, 7, 9, 10, 11],
      points: 11,
    },
    line,
  );
  act(
    "on-sale",
    {
      claim: "a crowd in the waiting room overloads no shard and delays no other event",
      rule: 12,
      points: 10,
    },
    onSale,
  );
  withData(pastFans).act(
    "old-line",
    { claim: "joining a line does not read everybody who joined before", rule: 12, points: 3 },
    oldLine,
  );
  act(
    "many-lines",
    { claim: "8 times the machines serve 8 times the waiting rooms", rule: 12, points: 4 },
    manyLines,
  );
  act("restarts", { claim: "a restart loses no turn and no seat", rule: 12, points: 5 }, restarts);
  act(
    "long-uptime",
    {
      claim: "an instance forgets the events and fans that it no longer serves",
      rule: 12,
      points: 4,
    },
    longUptime,
  );
});
