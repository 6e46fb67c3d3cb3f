/** Grades three-phase-commit with crashes in the middle of broadcasts, and right after decisions. */
import { defineSpec, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/transactions/three-phase-commit/stub.ts";
import {
  followsVotes,
  needsAllYes,
  oneOutcome,
  ownVoteOnly,
  survivorsDecide,
} from "./decisions.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";

defineSpec<typeof Stub>("three-phase-commit", (subject, check) => {
  const createNode: typeof Stub.createNode = (ctx, options) =>
    subject.createNode(ctx, { ...options, canCommit: ownVoteOnly(ctx.id, options.canCommit) });
  const cluster = { createNode: withFormats(createNode, formats), options: inputs.optionsOf };
  const { crashes, manyCrashes, refusals, slowest } = inputs;

  check.example(inputs.example, cluster);

  check.simulation(
    "no-needless-abort",
    {
      claim: "without a crash, the votes alone decide",
      rule: [4, 5],
      points: 15,
      runs: 60,
      stories: slowest,
    },
    inputs.withoutCrashes,
    { ...cluster, live: followsVotes },
  );

  check.simulation(
    "needs-all-yes",
    {
      claim: "nobody commits unless every vote is yes",
      rule: 1,
      points: 15,
      runs: 60,
      stories: refusals,
    },
    inputs.withCrashes,
    { ...cluster, check: needsAllYes },
  );

  check.simulation(
    "non-blocking",
    {
      claim: "the survivors decide, whoever crashes",
      rule: [3, 6],
      points: 30,
      runs: 100,
      stories: [...crashes, ...refusals],
    },
    inputs.withCrashes,
    { ...cluster, live: survivorsDecide },
  );

  check.simulation(
    "agreement",
    {
      claim: "all nodes decide alike and once, including those that crash",
      rule: [2, 6],
      points: 40,
      runs: 400,
      swarmRuns: 40,
      stories: [...crashes, ...manyCrashes, ...inputs.cascades],
    },
    inputs.withCrashes,
    { ...cluster, invariants: oneOutcome },
  );
});
