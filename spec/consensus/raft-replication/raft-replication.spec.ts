/** Grades raft-replication: one node at a time, where a failure is a few lines, then as a cluster. */
import { defineSpec, withFormats, withSweep } from "kata/harness";
import type * as Stub from "../../../katas/consensus/raft-replication/stub.ts";
import { clientCases, lateRefusalCases, longLogCases } from "./cases.ts";
import * as runs from "./cluster.ts";
import * as follower from "./follower.ts";
import { formats } from "./formats.ts";
import * as leader from "./leader.ts";
import { boot, options } from "./model.ts";
import { catchesUp, gaps, keepsOwnEntry } from "./takeover.ts";

defineSpec<typeof Stub>("raft-replication", ({ createNode }, check) => {
  const subject = { createNode: withFormats(createNode, formats) };
  const nodes = { createNode: subject.createNode, options, invariants: runs.safety };
  const store = {
    ...nodes,
    invariants: [...runs.safety, runs.refusalsHold, runs.readsAreFresh],
    clientTimeoutMs: 2_000,
    isDefinite: () => true,
    check: runs.likeOneCopy,
  };
  check.example(runs.example, store);

  check.referee(
    "log-matching",
    {
      claim: "a follower keeps what matches its leader, and applies only that",
      rule: [2, 3],
      points: 20,
      runs: 120,
      cases: longLogCases(subject),
    },
    withSweep(follower.appends, () => [...follower.traps, ...follower.cutTails]),
    { subject: () => follower.playFollower(boot(subject)), referee: follower.refereeFollower },
  );

  check.vector(
    "up-to-date-vote",
    {
      claim: "a node's one vote goes to a log at least as up to date as its own",
      rule: 1,
      points: 10,
    },
    follower.ballots,
    (logs) => follower.votesByLog(boot(subject), logs),
  );

  check.vector(
    "catches-up",
    {
      claim: "a leader stores its entries, and brings any follower's log into line with them",
      rule: 4,
      points: 10,
      cases: lateRefusalCases(subject),
    },
    gaps,
    (gap) => {
      catchesUp(boot(subject), gap);
      keepsOwnEntry(boot(subject), gap);
    },
  );

  check.model(
    "commit-rule",
    {
      claim: "a leader commits once a majority has an entry of its own term",
      rule: 5,
      points: 15,
      runs: 120,
    },
    withSweep(leader.reigns, () => leader.rareReigns),
    {
      subject: (setup) => leader.playLeader(boot(subject, setup.nodes)),
      model: leader.modelLeader,
    },
  );

  check.simulation(
    "same-commands",
    {
      claim: "no two nodes apply different commands at one index",
      rule: [1, 2, 3, 4, 5],
      points: 15,
      runs: 12,
      stories: runs.storms.slice(0, 2),
    },
    runs.faulty,
    nodes,
  );

  check.simulation(
    "linearizable",
    {
      claim: "the cluster answers like a single copy",
      rule: 6,
      points: 20,
      runs: 12,
      cases: clientCases(subject),
      everyCrashIn: [runs.blackout],
      stories: [...runs.deposed, ...runs.storms.slice(2), runs.fragileValue],
    },
    runs.faulty,
    store,
  );

  check.simulation(
    "recovers",
    {
      claim: "once faults stop, a leader serves and every node catches up",
      rule: [6, 7],
      points: 10,
      runs: 4,
      stories: [...[...runs.deaths, runs.storms[0]!].map(runs.thenCalm), runs.longLife],
    },
    runs.faulty.map(runs.thenCalm),
    { ...store, live: runs.recovers },
  );
});
