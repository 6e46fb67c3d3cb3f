/** Grades gossip-membership on outputs and message counts, whatever the messages. */
import { defineSpec, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/consensus/gossip-membership/stub.ts";
import { probeCases, suspicionCases } from "./cases.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";
import {
  deadStayDead,
  emitsChanges,
  forgivesPauses,
  sendsLittle,
  sparesTheLiving,
  viewsAreRight,
  waitsForRefutation,
} from "./invariants.ts";

defineSpec<typeof Stub>("gossip-membership", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: inputs.options };

  check.example(inputs.example, cluster);

  check.simulation(
    "calm-is-quiet",
    {
      claim: "a calm cluster suspects nobody, and sends few messages",
      rule: [1, 2, 4],
      points: 10,
      runs: 2,
      swarmRuns: 0,
      stories: inputs.calmStories,
    },
    inputs.calm,
    { ...cluster, invariants: [emitsChanges, sparesTheLiving, sendsLittle] },
  );

  check.simulation(
    "crash-is-found",
    {
      claim: "a crashed node is first suspect, and within 20 s faulty in every view",
      rule: [1, 2, 3],
      points: 20,
      runs: 6,
      swarmRuns: 0,
      cases: probeCases(createNode),
      stories: inputs.crashStories,
    },
    inputs.crashes,
    {
      ...cluster,
      invariants: [emitsChanges, sparesTheLiving, waitsForRefutation],
      live: viewsAreRight,
    },
  );

  check.simulation(
    "cut-is-harmless",
    { claim: "one broken link gets nobody suspected", rule: 5, points: 15, runs: 6, swarmRuns: 0 },
    inputs.cuts,
    { ...cluster, invariants: [sparesTheLiving] },
  );

  check.simulation(
    "pause-is-refuted",
    {
      claim: "a node that was only slow clears its name in time",
      rule: 6,
      points: 20,
      runs: 8,
      swarmRuns: 0,
      cases: suspicionCases(createNode),
    },
    inputs.pauses,
    { ...cluster, invariants: [emitsChanges, forgivesPauses], live: viewsAreRight },
  );

  check.simulation(
    "old-news-loses",
    {
      claim: "a late message neither revives a dead node nor revives a rumor",
      rule: 7,
      points: 15,
      runs: 12,
      swarmRuns: 0,
      stories: inputs.lateRumors,
    },
    inputs.lastWords,
    { ...cluster, invariants: [deadStayDead, forgivesPauses] },
  );

  check.simulation(
    "rejoins",
    {
      claim: "within 20 s after a node is back, every view is right",
      rule: [6, 8],
      points: 20,
      runs: 6,
      swarmRuns: 0,
      stories: inputs.absenceStories,
    },
    inputs.absences,
    { ...cluster, invariants: [emitsChanges], live: viewsAreRight },
  );
});
