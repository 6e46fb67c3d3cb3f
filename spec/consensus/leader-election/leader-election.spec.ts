/** Grades leader-election on outputs, answers and message counts, whatever the algorithm. */
import { defineSpec, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/consensus/leader-election/stub.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";
import {
  answersAgree,
  answersAtOnce,
  isQuiet,
  neverLower,
  options,
  passesNobodyOver,
  settles,
  staysSilent,
} from "./invariants.ts";
import * as stories from "./stories.ts";

defineSpec<typeof Stub>("leader-election", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  check.example(stories.example, { createNode, options });

  check.simulation(
    "highest-wins",
    {
      claim: "nodes that boot together all follow the highest one",
      rule: [1, 4, 5],
      points: 20,
      runs: 60,
      stories: [stories.coldStart],
    },
    inputs.coldStarts,
    { createNode, options, invariants: [settles] },
  );

  check.simulation(
    "fail-over",
    {
      claim: "after any crashes, the survivors follow the highest live node",
      rule: [1, 4],
      points: 25,
      runs: 270,
      swarmRuns: 30,
      everyCrashIn: [stories.coldStart],
      stories: stories.failOvers,
    },
    inputs.crashes,
    { createNode, options, invariants: [settles] },
  );

  check.simulation(
    "take-over",
    {
      claim: "the highest node takes over again when it restarts",
      rule: [1, 4, 5],
      points: 15,
      runs: 100,
      stories: [stories.leaderReturns, ...stories.halfAnnounced],
    },
    inputs.returning,
    { createNode, options, invariants: [settles] },
  );

  check.simulation(
    "never-lower",
    {
      claim: "no node follows a lower one, or leads while a higher one has long been up",
      rule: 3,
      points: 10,
      runs: 200,
      swarmRuns: 20,
      stories: [stories.lateHeartbeat, ...stories.comebacks, ...stories.loneLeaders],
    },
    inputs.crashes,
    { createNode, options, invariants: [neverLower, passesNobodyOver] },
  );

  check.simulation(
    "stable",
    {
      claim: "a settled cluster emits nothing",
      rule: 7,
      points: 10,
      runs: 20,
      stories: stories.longRuns,
    },
    inputs.rareCrashes,
    { createNode, options, invariants: [staysSilent] },
  );

  check.simulation(
    "answers-agree",
    {
      claim: "a node emits only changes of leader, and answers with the last one it emitted",
      rule: [2, 6],
      points: 10,
      runs: 130,
      stories: stories.questions,
    },
    inputs.requestsDuringCrashes,
    { createNode, options, invariants: [answersAgree, answersAtOnce] },
  );

  check.simulation(
    "quiet",
    {
      claim: "startup takes few messages, and a settled cluster sends little more than heartbeats",
      rule: 8,
      points: 10,
      runs: 20,
      stories: stories.idle,
    },
    inputs.healthy,
    { createNode, options, invariants: [isQuiet] },
  );
});
