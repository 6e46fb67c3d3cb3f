/** Grades causal-broadcast on networks that delay, reorder and duplicate. */
import { afterPause, defineSpec, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/consensus/causal-broadcast/stub.ts";
import { backlogCases } from "./cases.ts";
import { causesComeFirst, deliversAll, deliversOnce, deliversOwnPost } from "./deliveries.ts";
import { formats } from "./formats.ts";
import { backlog, chats, overtaken, stories } from "./inputs.ts";
import { actsInHandler, waitsOnlyForCauses } from "./promptness.ts";

defineSpec<typeof Stub>("causal-broadcast", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: undefined };

  check.example(overtaken, cluster);

  check.simulation(
    "own-post-first",
    {
      claim: "a node delivers, sends and acknowledges its own post at once",
      rule: 1,
      points: 10,
      runs: 30,
      swarmRuns: 0,
      stories,
    },
    chats,
    { ...cluster, invariants: [actsInHandler], check: deliversOwnPost },
  );

  check.simulation(
    "causal-order",
    {
      claim: "no node delivers a post before one that its author had seen",
      rule: [3, 5],
      points: 40,
      runs: 80,
      swarmRuns: 0,
      cases: backlogCases(createNode),
      stories,
    },
    chats,
    { ...cluster, check: causesComeFirst },
  );

  check.simulation(
    "exactly-once",
    {
      claim: "every node delivers every post exactly once",
      rule: [2, 5],
      points: 25,
      runs: 60,
      stories: [...stories, backlog],
      once: [afterPause(chats)],
    },
    chats,
    { ...cluster, invariants: [deliversOnce], live: deliversAll },
  );

  check.simulation(
    "no-needless-wait",
    {
      claim: "a post waits for its causes and for nothing else",
      rule: 4,
      points: 25,
      runs: 60,
      stories: [...stories, backlog],
    },
    chats,
    { ...cluster, invariants: [waitsOnlyForCauses] },
  );
});
