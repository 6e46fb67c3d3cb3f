/** Grades two-phase-commit, both as a cluster under faults and one node at a time. */
import { defineSpec, withFormats, withSweep } from "kata/harness";
import type * as Stub from "../../../katas/transactions/two-phase-commit/stub.ts";
import { formats } from "./formats.ts";
import { coordinatorHistories, participantHistories } from "./histories.ts";
import * as inputs from "./inputs.ts";
import {
  allVotersDecide,
  answersInTime,
  commitsAfterRecovery,
  commitsEverywhere,
  decidesOncePerBoot,
  neverAborts,
  oneOutcome,
} from "./invariants.ts";
import { referee } from "./model.ts";
import { playOn, type Setup } from "./play-steps.ts";
import { coordinatorScripts, oddlyNamed, participantScripts } from "./scripts.ts";
import * as stories from "./stories.ts";

defineSpec<typeof Stub>("two-phase-commit", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: inputs.optionsOf, describeSetup: inputs.describeSetup };
  const node = {
    subject: (setup: Setup) => playOn(createNode, setup),
    referee,
  };

  check.example(stories.blocked, cluster);

  check.simulation(
    "agreement",
    {
      claim: "all nodes and clients see the same outcome for a transaction",
      rule: [7, 10, 11],
      points: 22,
      runs: 200,
      swarmRuns: 10,
      everyCrashIn: stories.bothOutcomes,
      stories: stories.disagreements,
    },
    inputs.faulty,
    { ...cluster, invariants: [oneOutcome] },
  );

  check.referee(
    "commit-needs-all-yes",
    {
      claim: "the coordinator announces commit once all vote yes, and abort on a no or a timeout",
      rule: [1, 4, 5, 6],
      points: 15,
      runs: 300,
      swarmRuns: 30,
    },
    coordinatorScripts({ dies: false }),
    node,
  );

  check.referee(
    "prepared-survives",
    {
      claim:
        "a participant that voted yes keeps asking until it learns the outcome, even across restarts",
      rule: [2, 3, 6, 11],
      points: 15,
      runs: 300,
      swarmRuns: 30,
    },
    withSweep(
      participantScripts(["commit", "abort"], { refuses: false }),
      () => participantHistories,
    ),
    node,
  );

  check.referee(
    "decision-durable",
    {
      claim:
        "a restarted coordinator keeps its decisions, and resends commits until they are acknowledged",
      rule: [4, 5, 6, 7, 11],
      points: 15,
      runs: 400,
      swarmRuns: 30,
    },
    withSweep(coordinatorScripts({ dies: true }), () => coordinatorHistories),
    node,
  );

  check.referee(
    "abort-is-binding",
    {
      claim: "a participant that cannot commit, or has aborted, always votes no",
      rule: [3, 5],
      points: 10,
      runs: 200,
      swarmRuns: 30,
    },
    participantScripts(["abort"], { refuses: true }),
    node,
  );

  check.simulation(
    "commits-when-healthy",
    {
      claim: "without failures, every transaction commits exactly once on every node",
      rule: [6, 8],
      points: 10,
      runs: 50,
      stories: [stories.busyThenLate],
    },
    inputs.healthy,
    {
      ...cluster,
      invariants: [decidesOncePerBoot, answersInTime, neverAborts],
      check: commitsEverywhere,
    },
  );

  check.simulation(
    "terminates",
    {
      claim: "clients get a timely reply, and every voter decides once faults stop",
      rule: [1, 2, 4, 9],
      points: 10,
      runs: 100,
      swarmRuns: 10,
      everyCrashIn: stories.bothOutcomes,
      stories: stories.inDoubt,
    },
    inputs.faultsThenCalm,
    {
      ...cluster,
      invariants: [allVotersDecide, answersInTime],
      live: commitsAfterRecovery,
    },
  );

  check.referee(
    "odd-ids",
    {
      claim: "a transaction's ID may contain any characters",
      rule: 13,
      points: 3,
      runs: 80,
      polish: true,
    },
    oddlyNamed,
    node,
  );
});
