/** Grades saga-choreography with lost, late and repeated messages, and a crash at every point. */
import { afterPause, defineSpec, quietAfter, scenario, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/transactions/saga-choreography/stub.ts";
import { formats } from "./formats.ts";
import {
  backlog,
  crashStories,
  lateRepeats,
  longHistory,
  longOutage,
  lookalikes,
  optionsOf,
  overtaken,
  sagas,
  stories,
} from "./inputs.ts";
import * as rules from "./invariants.ts";

defineSpec<typeof Stub>("saga-choreography", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: optionsOf, clientTimeoutMs: 50 };
  const brief = crashStories.map((story) => scenario(story, { settle: 1_500 }));

  check.example(scenario(overtaken, { settle: 0 }), cluster);

  check.simulation(
    "steps-once",
    {
      claim: "steps are done in order, and done or undone at most once",
      rule: [1, 2],
      points: 25,
      runs: 30,
      swarmRuns: 0,
      stories: [...stories, backlog, ...lateRepeats, longHistory],
      everyCrashIn: brief,
    },
    sagas,
    { ...cluster, invariants: [rules.stepsOnce], check: rules.stepsInOrder },
  );

  check.simulation(
    "all-or-nothing",
    {
      claim: "when a saga ends, all its steps are done or none is, and it stays that way",
      rule: 3,
      points: 30,
      runs: 40,
      stories: [...stories, ...lateRepeats],
      everyCrashIn: brief,
    },
    sagas,
    { ...cluster, invariants: [rules.endIsTrue] },
  );

  check.simulation(
    "honest-replies",
    {
      claim: "a cancel is refused only after completion, and otherwise takes effect",
      rule: 4,
      points: 15,
      runs: 30,
      stories,
      everyCrashIn: brief,
      once: [afterPause(sagas, 12_000)],
    },
    sagas,
    { ...cluster, invariants: [rules.honestReplies], check: rules.allAnswered },
  );

  check.simulation(
    "every-saga-ends",
    {
      claim: "every saga ends once the faults stop",
      rule: [5, 7],
      points: 20,
      runs: 30,
      stories: [...stories, backlog, longOutage, lookalikes],
      everyCrashIn: crashStories,
    },
    sagas,
    { ...cluster, live: rules.allEnd },
  );

  check.simulation(
    "no-conductor",
    {
      claim: "services talk only to their neighbors, and stop when the work is done",
      rule: 6,
      points: 10,
      runs: 20,
      swarmRuns: 0,
      stories: [scenario(overtaken, { settle: 9_000 })],
    },
    sagas.map((story) => ({ ...story, settle: 8_000 })),
    { ...cluster, invariants: [rules.neighborsOnly, quietAfter(7_000)] },
  );
});
