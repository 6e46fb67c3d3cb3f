import { defineSpec } from "kata/harness";
import { systemChecks, type System } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/netflix-service/stub.ts";
import {
  badNight,
  catalog,
  coldStart,
  evening,
  featureFilm,
  heartbeats,
  positions,
  premiere,
} from "./acts.ts";
import { encodersTaking } from "./encoder.ts";
import { longFilms, longUptime, longWatch, moreMachines } from "./growth.ts";
import { firstReleases, interruptedEncoding, newCuts, reportedPositions } from "./scenarios.ts";
import { Viewers } from "./viewers.ts";

defineSpec<typeof Stub>("netflix-service", (_, check) => {
  const system: System<Stub.Service, Viewers> = {
    model: { shards: 8 },
    extend: encodersTaking(1_000),
    users: (world, earlier) => new Viewers(world, earlier),
    data: catalog,
  };
  const { scenarios, act } = systemChecks(check, system);
  const withPositions = systemChecks(check, { ...system, data: positions });
  const withLongFilms = systemChecks(check, { ...system, data: longFilms });

  scenarios(
    "plays",
    {
      claim: "a title plays in time, and only when all its segments are there",
      rule: [1, 2, 3, 4],
      points: 10,
      runs: 15,
    },
    firstReleases,
  );
  scenarios(
    "new-cuts",
    {
      claim: "the highest version plays, and no viewer gets a mix",
      rule: [1, 2, 3, 4],
      points: 10,
      runs: 15,
    },
    newCuts,
  );

  scenarios(
    "encodes-through-faults",
    {
      claim: "a version is completed, and not offered before, whatever failed",
      rule: [1, 2, 3, 5],
      points: 14,
      runs: 2,
    },
    interruptedEncoding,
  );
  act(
    "feature-film",
    { claim: "all instances share the encoding of a film", rule: 6, points: 11 },
    featureFilm,
  );

  act("evening", { claim: "the CDN serves most segments", rule: 7, points: 10 }, evening);
  act(
    "premiere",
    { claim: "a crowd of misses does not stampede the stores", rule: 7, points: 11 },
    premiere,
  );

  scenarios(
    "resumes",
    { claim: "the latest report is saved in time, and stays", rule: 8, points: 9, runs: 2 },
    reportedPositions,
  );
  withPositions.act(
    "heartbeats",
    { claim: "reports do not overload the table", rule: 9, points: 7 },
    heartbeats,
  );
  withPositions.act(
    "bad-night",
    { claim: "a failure loses only the latest reports", rule: 9, points: 4 },
    badNight,
  );
  withPositions.act(
    "cold-start",
    {
      claim: "a new instance resumes a viewer without reading everybody's positions",
      rule: 10,
      points: 4,
    },
    coldStart,
  );
  withPositions.act(
    "more-machines",
    { claim: "16 times the machines serve 16 times the viewers", rule: 10, points: 4 },
    moreMachines,
  );
  withLongFilms.act(
    "long-uptime",
    {
      claim: "an instance lets go of old segments, and of viewers who have left",
      rule: 10,
      points: 4,
    },
    longUptime,
  );
  withPositions.act(
    "long-watch",
    { claim: "the table does not keep replaced positions", rule: 10, points: 2 },
    longWatch,
  );
});
