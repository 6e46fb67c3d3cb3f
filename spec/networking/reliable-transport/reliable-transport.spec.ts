/** Grades reliable-transport on a link that loses, duplicates and reorders. */
import { defineSpec, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/networking/reliable-transport/stub.ts";
import { formats } from "./formats.ts";
import { backlogs, oneLoss, optionsOf, stories, transfers, type Story } from "./inputs.ts";
import { acksCumulatively, deliversAll, deliversInOrder } from "./receiver.ts";
import { fillsWindow, keepsTime } from "./sender.ts";

defineSpec<typeof Stub>("reliable-transport", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  // An invariant is not shown its scenario, but starts right after that scenario's options are made.
  let current = optionsOf(oneLoss);
  const cluster = { createNode, options: (story: Story) => ({ ...(current = optionsOf(story)) }) };

  check.example(oneLoss, cluster);

  check.simulation(
    "once-in-order",
    {
      claim: "every write is delivered, once and in order",
      rule: [1, 2, 7],
      points: 30,
      runs: 60,
      stories: [...stories, ...backlogs],
    },
    transfers,
    { ...cluster, invariants: [deliversInOrder], live: deliversAll },
  );

  check.simulation(
    "cumulative-acks",
    {
      claim: "the receiver delivers what it can, and answers each segment with its first gap",
      rule: [2, 3],
      points: 20,
      runs: 60,
      stories: [...stories, ...backlogs],
    },
    transfers,
    { ...cluster, invariants: [acksCumulatively] },
  );

  check.simulation(
    "full-window",
    {
      claim: "the sender fills its window, and never exceeds it",
      rule: [1, 4],
      points: 20,
      runs: 60,
      stories: [...stories, ...backlogs],
    },
    transfers,
    { ...cluster, invariants: [fillsWindow(() => current)] },
  );

  check.simulation(
    "timeouts",
    {
      claim: "the sender resends exactly when its timer fires, and backs off",
      rule: [5, 6, 8],
      points: 30,
      runs: 80,
      stories,
    },
    transfers,
    { ...cluster, invariants: [keepsTime(() => current)] },
  );
});
