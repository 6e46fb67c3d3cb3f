/** Grades cap-store on what clients see in each mode: in a partition, without one, and after it. */
import fc from "fast-check";
import { afterPause, defineSpec, quietAfter, withFormats, type Run } from "kata/harness";
import type * as Stub from "../../../katas/replication/cap-store/stub.ts";
import { versionCases } from "./cases.ts";
import { CLIENT_TIMEOUT_MS, GOSSIP_MS, optionsOf, type StoreScenario } from "./cluster.ts";
import { finalGetsAgree, isLinearizable, neverGoesBack } from "./consistency.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";
import {
  onlyMajoritySucceeds,
  repliesAreValid,
  repliesInTime,
  takesTwoRoundTrips,
} from "./replies.ts";
import {
  echoingNeighbor,
  justBack,
  oneWitness,
  overwrite,
  partitionStory,
  valueReturns,
} from "./stories.ts";

type Judge = (run: Run, scenario: StoreScenario) => void;

defineSpec<typeof Stub>("cap-store", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: optionsOf, clientTimeoutMs: CLIENT_TIMEOUT_MS };
  const judgedBy = (...judges: Judge[]) => ({
    ...cluster,
    invariants: [repliesInTime],
    live: (run: Run, scenario: StoreScenario) => {
      for (const judge of [repliesAreValid, ...judges]) judge(run, scenario);
    },
  });

  check.example(partitionStory, cluster);

  check.simulation(
    "cp-linearizable",
    {
      claim: "PC/EC behaves like a single copy, whatever fails",
      rule: [1, 2, 9, 10],
      points: 25,
      runs: 110,
      swarmRuns: 10,
      everyCrashIn: [overwrite("PC/EC"), oneWitness],
      stories: inputs.rareRaces,
    },
    inputs.hostilePc,
    judgedBy(isLinearizable),
  );

  check.simulation(
    "cp-availability",
    {
      claim: "in PC/EC, the majority side of a partition succeeds and the other is unavailable",
      rule: [1, 3],
      points: 15,
      runs: 60,
      swarmRuns: 0,
      stories: [inputs.crowdedPc, echoingNeighbor],
    },
    inputs.splitPc,
    judgedBy(onlyMajoritySucceeds),
  );

  check.simulation(
    "ap-always-answers",
    {
      claim: "in the PA modes, a running node answers ok: PA/EL at once, PA/EC within timeoutMs",
      rule: [1, 4, 5],
      points: 10,
      runs: 25,
      swarmRuns: 0,
    },
    inputs.hostilePa,
    judgedBy(),
  );

  check.simulation(
    "local-monotonic",
    {
      claim: "in the PA modes, a node never goes back behind what it has acknowledged or returned",
      rule: [1, 5, 6, 10],
      points: 15,
      runs: 30,
      cases: versionCases(createNode),
      everyCrashIn: inputs.PA.map(overwrite),
      stories: inputs.hardOverwrites,
    },
    inputs.hostilePa,
    judgedBy(neverGoesBack),
  );

  check.simulation(
    "else-consistent",
    {
      claim: "PA/EC is linearizable while every request can reach a majority",
      rule: [1, 5],
      points: 10,
      runs: 25,
      stories: [...justBack, valueReturns("PA/EC")],
    },
    inputs.reachable,
    judgedBy(isLinearizable),
  );

  check.simulation(
    "else-latency",
    {
      claim: "without faults, PA/EL takes no time and the other modes two round trips at most",
      rule: [1, 4, 8],
      points: 4,
      runs: 30,
      once: [
        afterPause(inputs.faultless(["PC/EC"])),
        afterPause(inputs.faultless(["PA/EC"]), 12_000),
      ],
    },
    inputs.faultless(["PC/EC", "PA/EC", "PA/EL"]),
    judgedBy(takesTwoRoundTrips),
  );

  check.simulation(
    "ap-converges",
    {
      claim: "after a partition, every PA node's own copy ends at the highest version",
      rule: [1, 6, 7, 9],
      points: 14,
      runs: 15,
      stories: inputs.hardHealing,
    },
    inputs.healing,
    judgedBy(finalGetsAgree, neverGoesBack),
  );

  check.simulation(
    "cp-idle",
    { claim: "an idle PC/EC cluster sends nothing", rule: 8, points: 2, runs: 5 },
    inputs.idling(["PC/EC"]),
    { ...judgedBy(), invariants: [quietAfter(inputs.IDLE_MS)] },
  );

  check.simulation(
    "ap-idle",
    {
      claim: "an idle PA node sends each peer at most one message per gossipMs",
      rule: 8,
      points: 2,
      runs: 5,
    },
    inputs.idling(["PA/EL", "PA/EC"]),
    { ...judgedBy(), invariants: [quietAfter(inputs.IDLE_MS, GOSSIP_MS)] },
  );

  check.simulation(
    "odd-keys",
    {
      claim: "a key may contain any characters",
      rule: 11,
      points: 3,
      runs: 1,
      stories: inputs.oddKeys,
      polish: true,
    },
    fc.constant<StoreScenario>(inputs.oddKeys[0]!),
    judgedBy(finalGetsAgree, neverGoesBack),
  );
});
