/** Grades gossip-broadcast on lossy networks of many shapes, with crashes between any two effects. */
import { defineSpec, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/consensus/gossip-broadcast/stub.ts";
import { backlogCases } from "./cases.ts";
import { formats } from "./formats.ts";
import * as inputs from "./inputs.ts";
import {
  allAgree,
  answersAfterHealing,
  answersEveryRequest,
  deliversOnce,
  deliversWhatItKnows,
  judgeLinks,
  judgeSpeed,
  keepsWhatItAcknowledged,
  knowsAllAcknowledged,
  nothingInvented,
  quietWhenNothingIsNew,
  readsWhatItDelivered,
} from "./invariants.ts";
import * as stories from "./stories.ts";
import { optionsOf } from "./topologies.ts";

defineSpec<typeof Stub>("gossip-broadcast", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: optionsOf, clientTimeoutMs: 100 };
  const liveCluster = { ...cluster, live: answersAfterHealing };

  check.example(stories.relayDown, liveCluster);

  const speed = judgeSpeed();
  check.simulation(
    "no-loss",
    {
      claim: "every acknowledged value reaches every node, without delay if nothing fails",
      rule: [2, 7, 8],
      points: 30,
      runs: 50,
      swarmRuns: 0,
      cases: backlogCases(createNode),
      everyCrashIn: [stories.oneHop],
      stories: stories.losses,
    },
    inputs.mostlyFaulty,
    {
      ...liveCluster,
      options: speed.options,
      invariants: [speed.spreadsAtOnce, knowsAllAcknowledged],
    },
  );

  check.simulation(
    "agreement",
    {
      claim: "all nodes end up with the same values, and only ones that were broadcast",
      rule: [2, 5],
      points: 15,
      runs: 50,
      swarmRuns: 0,
      everyCrashIn: [stories.oneHop],
      stories: stories.lookalikes,
    },
    inputs.frequentCrashes,
    { ...liveCluster, invariants: [nothingInvented, allAgree] },
  );

  check.simulation(
    "durable-before-reply",
    {
      claim: "a node that crashes still has every value it acknowledged",
      rule: 1,
      points: 20,
      runs: 50,
      swarmRuns: 0,
      everyCrashIn: [stories.cutOff],
    },
    inputs.isolatedCrashes,
    { ...liveCluster, invariants: [keepsWhatItAcknowledged] },
  );

  check.simulation(
    "deliver-exactly-once",
    {
      claim: "a node delivers each value exactly once, despite duplicates and restarts",
      rule: [3, 5],
      points: 15,
      runs: 100,
      everyCrashIn: [stories.twoHops],
      stories: stories.repeats,
    },
    inputs.duplicatesAndCrashes,
    { ...cluster, invariants: [nothingInvented, deliversOnce, deliversWhatItKnows] },
  );

  check.simulation(
    "read-is-sorted-set",
    {
      claim: "a node replies even when cut off, and a read lists its delivered values in order",
      rule: [1, 4],
      points: 5,
      runs: 50,
      stories: stories.reads,
    },
    inputs.readsDuringPartitions,
    {
      ...cluster,
      clientTimeoutMs: 1_000,
      invariants: [readsWhatItDelivered],
      check: answersEveryRequest,
    },
  );

  const { options, onlyToNeighbours } = judgeLinks();
  check.simulation(
    "topology-and-quiet",
    {
      claim: "a node sends only to its neighbors, and sends little when nothing is new",
      rule: 6,
      points: 15,
      runs: 30,
      swarmRuns: 0,
      stories: stories.idle,
    },
    inputs.faultsThenIdle,
    { ...liveCluster, options, invariants: [onlyToNeighbours, quietWhenNothingIsNew] },
  );
});
