/** Grades failover-cluster on outputs, and on when messages leave and arrive. */
import { defineSpec, simulate, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/failover-cluster/stub.ts";
import { formats } from "./formats.ts";
import { example, optionsOf, shortSplit, stories, stormy } from "./inputs.ts";
import {
  endsWithOneActive,
  epochsDiffer,
  epochsRise,
  sendsHeartbeats,
  takesOverOnTime,
  yieldsToHigher,
} from "./invariants.ts";

defineSpec<typeof Stub>("failover-cluster", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: optionsOf };
  const sweep = { runs: 30, stories };

  check.example(example, cluster);

  check.simulation(
    "heartbeats",
    {
      claim: "a node sends heartbeats exactly while it is active",
      rule: [1, 2],
      points: 15,
      ...sweep,
    },
    stormy,
    { ...cluster, invariants: [sendsHeartbeats] },
  );

  check.simulation(
    "takes-over",
    {
      claim: "a node takes over after its own span of silence, which stale heartbeats do not break",
      rule: [3, 4],
      points: 25,
      ...sweep,
    },
    stormy,
    { ...cluster, invariants: [takesOverOnTime] },
  );

  check.simulation(
    "epochs-fence",
    {
      claim: "every takeover has an epoch of its own, above all that the node has seen",
      rule: [4, 5],
      points: 25,
      everyCrashIn: [shortSplit],
      ...sweep,
    },
    stormy,
    { ...cluster, invariants: [epochsRise, epochsDiffer] },
  );

  check.simulation(
    "steps-down",
    { claim: "of two active nodes, the lower epoch gives way", rule: 6, points: 20, ...sweep },
    stormy,
    { ...cluster, invariants: [yieldsToHigher] },
  );

  check.simulation(
    "one-active",
    { claim: "once the faults stop, exactly one node is active", rule: 7, points: 15, ...sweep },
    stormy,
    {
      ...cluster,
      live: (_run, story) => {
        const options = optionsOf(story);
        endsWithOneActive(simulate(story, createNode, { options, trace: "full" }));
      },
    },
  );
});
