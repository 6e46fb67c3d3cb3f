/** Grades raft-election, both as a cluster under faults and one node at a time. */
import { defineSpec, equal, withFormats, withSweep } from "kata/harness";
import type * as Stub from "../../../katas/consensus/raft-election/stub.ts";
import { lateRefusalCases, lateRequestCases } from "./cases.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";
import {
  knowsLeader,
  noLateLeader,
  oneLeader,
  oneLeaderAtAll,
  staysElected,
} from "./invariants.ts";
import { NaiveNode } from "./model.ts";
import { playOn } from "./play-steps.ts";
import { scripts } from "./scripts.ts";
import { boot, keepsItsVote, needsMajority, randomizesTimeouts } from "./single-node.ts";
import { closeRaces, firstRace, highTerms, lostVotes } from "./stories.ts";

const { options } = inputs;

defineSpec<typeof Stub>("raft-election", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  check.example(inputs.firstElection, { createNode, options });

  check.simulation(
    "one-leader-per-term",
    {
      claim: "no term ever has two leaders",
      rule: [1, 2, 3, 6],
      points: 30,
      runs: 90,
      swarmRuns: 0,
      everyCrashIn: [firstRace],
      stories: closeRaces,
    },
    inputs.closeElections,
    { createNode, options, invariants: [oneLeader] },
  );

  check.property(
    "vote-survives-restart",
    {
      claim: "a node never changes its vote within a term, even after a crash or a heartbeat",
      rule: [1, 3, 8],
      points: 15,
      runs: 100,
      swarmRuns: 0,
      examples: lostVotes,
    },
    inputs.voteCases,
    (input) => keepsItsVote(boot(createNode, 3), input),
  );

  check.model(
    "term-rules",
    {
      claim: "one node's replies and status follow the rules after every event",
      rule: [2, 3, 4, 5, 6, 7, 8],
      points: 15,
      runs: 400,
      swarmRuns: 50,
      cases: lateRequestCases(createNode),
    },
    withSweep(scripts, () => highTerms),
    {
      subject: ({ nodes, ...own }) => playOn(boot(createNode, nodes, 1, own)),
      model: (setup) => {
        const node = new NaiveNode(setup);
        return (step) => node.play(step);
      },
    },
  );

  check.property(
    "counts-distinct",
    {
      claim:
        "a candidate leads exactly when a majority of distinct nodes has voted for it in this term",
      rule: 6,
      points: 10,
      cases: lateRefusalCases(createNode),
    },
    inputs.tallyCases,
    (input) => needsMajority(boot(createNode, input.nodes, input.seed), input),
  );

  check.simulation(
    "elects-and-stays",
    {
      claim: "once faults stop, all live nodes agree on a leader and keep it",
      rule: [2, 4, 5, 6, 7, 10],
      points: 20,
      runs: 12,
      stories: [inputs.splitVote],
    },
    inputs.faultsThenCalm,
    {
      createNode,
      options,
      invariants: [oneLeader, knowsLeader, noLateLeader],
      live: staysElected,
    },
  );

  check.simulation(
    "calm-stability",
    {
      claim: "without faults, the first leader is never replaced",
      rule: [4, 5, 6, 10],
      points: 5,
      runs: 12,
      swarmRuns: 0,
    },
    inputs.healthy,
    {
      createNode,
      options,
      invariants: [oneLeaderAtAll],
      check: ({ outputs }) => equal(outputs.length, 1, "leaders elected in 10 s without faults"),
    },
  );

  check.vector(
    "random-timers",
    { claim: "election timeouts stay within their range and cover all of it", rule: 5, points: 5 },
    [
      { nodes: 3, ...options },
      { nodes: 5, ...options },
      { nodes: 3, electionMin: 400, electionMax: 1_000, heartbeat: 60 },
    ],
    (setup) => randomizesTimeouts(createNode, setup),
  );
});
