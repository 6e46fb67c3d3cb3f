import { defineSpec } from "kata/harness";
import { systemChecks } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/ad-click-service/stub.ts";
import {
  badDeploy,
  busyMinute,
  history,
  hotAd,
  longUptime,
  moreMachines,
  oldAd,
  rushHour,
} from "./acts.ts";
import { Audience } from "./audience.ts";
import { clickedAds, copiedClicks, lateClicks, replayedLog } from "./scenarios.ts";

defineSpec<typeof Stub>("ad-click-service", (_, check) => {
  const { scenarios, act } = systemChecks<Stub.Service, Audience>(check, {
    // With so few busy ads, luck would decide which of 16 small shards is overloaded.
    model: { shards: 4, shardUnitsPerSecond: 300 },
    users: (world, earlier) => new Audience(world, earlier),
    data: history,
  });

  scenarios(
    "counts-clicks",
    { claim: "every click counts for its own ad", rule: [1, 2, 3], points: 8 },
    clickedAds,
  );
  scenarios(
    "event-time",
    {
      claim: "a click counts in the minute in which it happened, or is refused",
      rule: [1, 2, 3],
      points: 10,
    },
    lateClicks,
  );

  scenarios(
    "copies",
    {
      claim: "a click counts exactly once, however often it is sent",
      rule: [1, 2, 3, 4, 5],
      points: 14,
    },
    copiedClicks,
  );
  scenarios(
    "replays",
    { claim: "crashes and a rewound log change no count", rule: [1, 2, 3, 4, 5], points: 14 },
    replayedLog,
  );

  act(
    "rush-hour",
    { claim: "many clicks share one write to the table", rule: 6, points: 14 },
    rushHour,
  );
  act(
    "old-ad",
    { claim: "a request does not read an ad's whole history", rule: 6, points: 6 },
    oldAd,
  );
  act(
    "more-machines",
    { claim: "8 times the machines serve 8 times the ads", rule: 6, points: 6 },
    moreMachines,
  );

  act(
    "hot-ad",
    { claim: "one ad overloads no partition and no shard", rule: 7, points: 12 },
    hotAd,
  );
  act(
    "busy-minute",
    { claim: "finding copies stays cheap while a minute fills up", rule: 7, points: 5 },
    busyMinute,
  );
  act(
    "bad-deploy",
    { claim: "counts stay exact through restarts and a rewind", rule: 7, points: 7 },
    badDeploy,
  );
  act(
    "long-uptime",
    { claim: "an instance forgets old clicks and ads", rule: 7, points: 4 },
    longUptime,
  );
});
