/** Grades fault-tolerant-queue by what its clients see. */
import { defineSpec, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/messaging/fault-tolerant-queue/stub.ts";
import { receiptCases, patienceCases } from "./cases.ts";
import { deliversAll, likeOneQueue } from "./checks.ts";
import { formats } from "./formats.ts";
import {
  calmRuns,
  example,
  faultyRuns,
  leaseEnds,
  longLife,
  lostAppends,
  onClient,
} from "./inputs.ts";
import { onLog, options } from "./log.ts";

defineSpec<typeof Stub>("fault-tolerant-queue", (subject, check) => {
  const cluster = { createNode: withFormats(onLog(subject), formats), options, onClient };
  check.example(example, cluster);

  check.simulation(
    "one-queue",
    {
      claim: "without faults, three nodes answer like a single queue",
      rule: [1, 2, 3, 4],
      points: 40,
      runs: 150,
      cases: receiptCases(subject),
      stories: [...leaseEnds, longLife],
    },
    calmRuns,
    { ...cluster, check: likeOneQueue, live: deliversAll },
  );

  check.simulation(
    "nothing-lost",
    {
      claim: "a confirmed message is delivered, and an acked one stays gone",
      rule: [5, 6],
      points: 30,
      runs: 200,
      cases: patienceCases(subject),
      stories: lostAppends,
    },
    faultyRuns,
    { ...cluster, live: deliversAll },
  );

  check.simulation(
    "survives-faults",
    {
      claim: "a node that applies a command late, or again after a crash, gets the same result",
      rule: [4, 5],
      points: 30,
      runs: 200,
      stories: lostAppends,
    },
    faultyRuns,
    { ...cluster, check: likeOneQueue },
  );
});
