/** Grades quorum-store on what clients see under faults, and on what replicas hold afterward. */
import { defineSpec, quietAfter, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/replication/quorum-store/stub.ts";
import { IDLE_MS, optionsOf, RETRY_MS, TIMEOUT_MS } from "./cluster.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";
import {
  acknowledgedPutsSurvive,
  agreeAfterRead,
  answersFinalLocals,
  answersInForm,
  holdsFresh,
  holdsFreshAfterRead,
  readsFresh,
  replicasAgree,
  succeedsOnlyWithQuorum,
} from "./invariants.ts";
import * as stories from "./stories.ts";

/** Just over the node's timeout plus 5 ms each way. */
const CLIENT_TIMEOUT_MS = TIMEOUT_MS + 11;

defineSpec<typeof Stub>("quorum-store", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: optionsOf, clientTimeoutMs: CLIENT_TIMEOUT_MS };
  const liveCluster = { ...cluster, live: answersFinalLocals };

  check.example(stories.cutOff, cluster);

  check.simulation(
    "fresh-reads",
    {
      claim: "with r + w > n, a get returns its key's latest acknowledged put or a concurrent one",
      rule: [2, 3, 4, 5, 11],
      points: 27,
      runs: 50,
      everyCrashIn: [stories.overwrite],
      stories: [
        ...stories.overwrites,
        stories.lateResponses,
        stories.emptyValue,
        stories.valueReturns,
        stories.similarKeys,
        stories.oddValues,
        stories.manyVersions,
      ],
    },
    inputs.getsAndPuts,
    { ...cluster, clientTimeoutMs: 600, invariants: [readsFresh, answersInForm] },
  );

  check.simulation(
    "durable-acks",
    {
      claim: "an acknowledged put is still on w replicas after every node restarts",
      rule: [2, 11],
      points: 15,
      runs: 120,
      everyCrashIn: [stories.storedEverywhere],
    },
    inputs.powerCuts,
    { ...cluster, check: acknowledgedPutsSurvive },
  );

  check.simulation(
    "strict-quorum",
    {
      claim: "a request succeeds if enough replicas are reachable, and is unavailable otherwise",
      rule: [1, 2, 9],
      points: 15,
      runs: 150,
      stories: [stories.burst],
      swarmRuns: 0,
    },
    inputs.outages,
    { ...cluster, isDefinite: () => true, check: succeedsOnlyWithQuorum },
  );

  check.simulation(
    "read-repair",
    {
      claim: "a get brings every stale replica of its key up to date",
      rule: 6,
      points: 10,
      runs: 80,
      stories: [...stories.rivalPuts, inputs.emptyRepair],
      swarmRuns: 0,
    },
    inputs.lostHints,
    { ...liveCluster, invariants: [holdsFreshAfterRead], check: agreeAfterRead },
  );

  check.simulation(
    "hinted-handoff",
    {
      claim: "a returning replica receives every put it missed, without any reads",
      rule: 7,
      points: 15,
      runs: 80,
      swarmRuns: 0,
      once: inputs.lossyBacklogs,
      stories: [stories.cutOff, ...inputs.backlogs, stories.restartedHints("w"), stories.manyBoots],
    },
    inputs.missedPuts,
    { ...liveCluster, invariants: [holdsFresh] },
  );

  check.simulation(
    "converges",
    {
      claim: "once faults stop, replicas agree on the newest value and go quiet",
      rule: [4, 7, 8, 10, 12],
      points: 10,
      runs: 140,
      swarmRuns: 10,
      everyCrashIn: inputs.hintsThenIdle,
    },
    inputs.putsThenIdle,
    { ...liveCluster, invariants: [replicasAgree, holdsFresh, quietAfter(IDLE_MS, RETRY_MS)] },
  );

  check.simulation(
    "weak-mode",
    { claim: "replicas converge even with r = w = 1", rule: [5, 8], points: 5, runs: 60 },
    inputs.weakPutsThenIdle,
    { ...liveCluster, invariants: [replicasAgree] },
  );

  check.simulation(
    "odd-keys",
    {
      claim: "a key may contain any characters",
      rule: 13,
      points: 3,
      runs: 1,
      polish: true,
      stories: [inputs.blankKeys, stories.restartedHints("")],
    },
    inputs.oddKeys,
    { ...liveCluster, invariants: [holdsFresh] },
  );
});
