import { defineSpec } from "kata/harness";
import { systemChecks } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/url-shortener-service/stub.ts";
import {
  bulkImport,
  cacheDies,
  links,
  longUptime,
  moreMachines,
  restarts,
  roomForLinks,
  steady,
  tenTimesReads,
  viral,
} from "./acts.ts";
import { clickHistory, oldLink } from "./old-link.ts";
import { clickedLink, linkLives, racingReads, retriedCreates, rivals } from "./scenarios.ts";
import { Visitors } from "./visitors.ts";

defineSpec<typeof Stub>("url-shortener-service", (_, check) => {
  const { scenarios, act } = systemChecks<Stub.Service, Visitors>(check, {
    users: (world, earlier) => new Visitors(world, earlier),
    data: links,
  });
  const withClickHistory = systemChecks<Stub.Service, Visitors>(check, {
    users: (world, earlier) => new Visitors(world, earlier),
    data: clickHistory,
  });

  scenarios(
    "shortens",
    { claim: "a link resolves from its creation to its removal", rule: [1, 3, 4], points: 8 },
    linkLives,
  );
  scenarios(
    "one-owner",
    {
      claim: "a free alias is granted, and no code goes to two requests",
      rule: [1, 2, 3],
      points: 8,
    },
    rivals,
  );

  scenarios(
    "retries",
    {
      claim: "a retry gets the first answer, whatever failed",
      rule: [1, 2, 3, 4, 5, 6],
      points: 10,
    },
    retriedCreates,
  );
  scenarios(
    "reads-through-faults",
    {
      claim: "every instance sees a new link at once, and a removal in time",
      rule: [3, 4, 6],
      points: 10,
    },
    racingReads,
  );

  scenarios(
    "counts-clicks",
    {
      claim: "clicks are counted once, and a crash loses only the latest",
      rule: [6, 7],
      points: 8,
    },
    clickedLink,
  );
  act("steady", { claim: "an instance reads only what it needs", rule: 8, points: 5 }, steady);
  act(
    "ten-times-reads",
    { claim: "popular links do not overload their shards", rule: 8, points: 8 },
    tenTimesReads,
  );
  act(
    "import",
    { claim: "new links and removals spread over the shards", rule: 8, points: 7 },
    bulkImport,
  );
  withClickHistory.act(
    "old-link",
    { claim: "counting a link's clicks does not read their whole history", rule: 8, points: 3 },
    oldLink,
  );
  act(
    "room-for-links",
    { claim: "the codes have room for 2 billion links", rule: 8, points: 4 },
    roomForLinks,
  );
  act(
    "more-machines",
    { claim: "16 times the machines serve 16 times the traffic", rule: 8, points: 4 },
    moreMachines,
  );

  act(
    "viral",
    { claim: "a crowd of misses does not stampede the table", rule: 9, points: 8 },
    viral,
  );
  act(
    "cache-dies",
    { claim: "the table survives without the cache", rule: 9, points: 8 },
    cacheDies,
  );
  act(
    "restarts",
    { claim: "a restart loses no link and few clicks", rule: 9, points: 5 },
    restarts,
  );
  act(
    "long-uptime",
    { claim: "an instance forgets the links that nobody visits any more", rule: 9, points: 4 },
    longUptime,
  );
});
