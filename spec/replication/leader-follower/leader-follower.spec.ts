/** Grades leader-follower on outputs and replies, whatever the messages. */
import { defineSpec, equal, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/replication/leader-follower/stub.ts";
import { repeatCases, waitingCases } from "./cases.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";
import {
  catchesUp,
  idlesQuietly,
  keepsAcknowledged,
  matchesOutputs,
  obeysFences,
  waitsForFollowers,
} from "./invariants.ts";

/** Half of the followers, and for four nodes all of them. */
const syncAcksOf = (nodes: number): number => (nodes === 4 ? 3 : nodes >> 1);

defineSpec<typeof Stub>("leader-follower", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = (acksOf: (nodes: number) => number) => ({
    createNode,
    options: ({ nodes }: { nodes: number }) => ({ syncAcks: acksOf(nodes), retryMs: 100 }),
    clientTimeoutMs: 320,
    invariants: [matchesOutputs, waitsForFollowers(acksOf)],
    live: catchesUp,
  });
  const [async, sync] = [cluster(() => 0), cluster(syncAcksOf)];
  const three = { ...sync, onClient: inputs.operator(3, 2) };

  check.example(inputs.example, three);

  check.simulation(
    "ships-the-log",
    {
      claim: "every node ends up with the leader's log, and reads from its own",
      rule: [1, 2, 3],
      points: 20,
      runs: 25,
      swarmRuns: 0,
      everyCrashIn: [inputs.shortWrite],
      stories: inputs.oneLeaderStories,
    },
    inputs.oneLeader,
    { ...async, invariants: [...async.invariants, idlesQuietly] },
  );

  check.simulation(
    "ack-meaning",
    {
      claim: "a write is acknowledged once syncAcks followers have stored it",
      rule: 4,
      points: 20,
      runs: 25,
      cases: waitingCases(createNode),
      swarmRuns: 0,
      everyCrashIn: [inputs.shortWrite],
      stories: inputs.oneLeaderStories,
    },
    inputs.oneLeader,
    sync,
  );

  check.simulation(
    "fencing",
    {
      claim: "a fenced node has left the old epoch for good, and a promoted one leads",
      rule: [5, 6],
      points: 20,
      runs: 30,
      cases: repeatCases(createNode),
      everyCrashIn: [inputs.shortFailover],
      stories: inputs.failoverStories,
    },
    inputs.failovers(3),
    { ...three, invariants: [obeysFences] },
  );

  check.simulation(
    "no-acked-loss",
    {
      claim: "a failover drops what the new leader lacks, and never an acknowledged write",
      rule: [4, 7, 8],
      points: 20,
      runs: 60,
      stories: inputs.failoverStories,
    },
    inputs.failovers(3),
    { ...three, invariants: [...sync.invariants, keepsAcknowledged] },
  );

  check.simulation(
    "converges",
    {
      claim: "after failovers, five logs become equal even if nothing more is written",
      rule: [3, 7],
      points: 15,
      runs: 20,
      stories: [inputs.strandedPair, inputs.secondReign],
    },
    inputs.failovers(5),
    { ...sync, onClient: inputs.operator(5, 3) },
  );

  check.property(
    "picks-newest",
    { claim: "the newest log wins, not the longest", rule: 8, points: 5 },
    inputs.candidates,
    (candidates) => {
      const expected = inputs.newest(candidates);
      equal(subject.pickLeader(structuredClone(candidates)), expected, "pickLeader(candidates)");
    },
  );
});
