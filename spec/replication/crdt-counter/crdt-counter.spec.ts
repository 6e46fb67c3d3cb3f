/** Judges `crdt-counter` against the sum of the adds that each replica has heard of. */
import {
  arg,
  awkward,
  call,
  type CallTable,
  defineSpec,
  scripts,
  stringify,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/replication/crdt-counter/stub.ts";
import { sumCases } from "./cases.ts";
import {
  afterTurns,
  crowd,
  lookalikes,
  merging,
  obeysLaws,
  ODD_REPLICAS,
  REPLICAS,
  showsWhatItHeard,
  thenMerged,
  traffic,
} from "../crdts/judges.ts";
import { network } from "../crdts/network.ts";

const by = arg.wide(
  arg.oneOf([1, -1, 2, -3, 10], [0, 2 ** 31, 2 ** 32 + 1, -(2 ** 32) - 1]),
  awkward.count(-1e12, 1e12),
);
const among = (names: string[]): CallTable => ({
  add: [8, arg.each(names), by],
  ...traffic(names),
});
const mixed = scripts<object>({ writes: among(REPLICAS), maxSize: 300, historySteps: 400 });

/** Adding 0 turns -0 into 0. */
const show = (counter: Stub.PNCounter): string => stringify(counter.value() + 0);

defineSpec<typeof Stub>("crdt-counter", ({ PNCounter }, check) => {
  const counters = merging(PNCounter, show);
  const sumsUp = showsWhatItHeard(counters, (adds) =>
    String(adds.reduce((sum, { args }) => sum + (args[0] as number), 0)),
  );

  check.referee(
    "one-replica",
    { claim: "alone, a replica shows the sum of its adds", rule: 1, points: 10, runs: 20 },
    mixed.only("add").with({ writes: { add: [1, ["a"], by] } }),
    sumsUp,
  );

  check.referee(
    "counts-once",
    {
      claim: "a replica counts each add that it has heard of once",
      rule: [1, 2],
      points: 25,
      runs: 50,
      cases: sumCases(PNCounter),
    },
    mixed.only("add", "send"),
    sumsUp,
  );

  check.referee(
    "merge-laws",
    {
      claim: "the order, grouping and repeats of merges do not matter",
      rule: 3,
      points: 15,
      runs: 15,
    },
    thenMerged(mixed.only("add", "send").with({ maxSteps: 8 })),
    obeysLaws(counters),
  );

  check.referee(
    "old-states",
    { claim: "a state that arrives late undoes nothing", rule: 3, points: 15, runs: 50 },
    mixed.only("add", "send", "resend"),
    sumsUp,
  );

  check.referee(
    "restarts",
    {
      claim: "a replica goes on counting after a restart",
      rule: [2, 4],
      points: 12,
      runs: 50,
      swarmRuns: 60,
      once: [crowd([1], call("restart", "a")), ...lookalikes([1], (name) => call("restart", name))],
    },
    mixed,
    sumsUp,
  );

  check.vector(
    "small-state",
    { claim: "the state grows with the replicas, not with the adds", rule: 5, points: 13 },
    [{ adds: 2_000 }],
    ({ adds }) => {
      const last = afterTurns(counters, adds, (counter, i) => counter.add(i % 2 === 0 ? 3 : -1));
      const { length } = JSON.stringify(last.state());
      within(length, 1, 1_000, `characters in a state, after ${adds} adds at three replicas`);
    },
  );

  check.referee(
    "odd-names",
    { claim: "any string can name a replica", rule: 7, points: 3, runs: 20, polish: true },
    mixed.with({ writes: among(ODD_REPLICAS) }),
    sumsUp,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a counter", rule: 7, points: 4, polish: true },
    mixed.with({ maxSteps: 12 }),
    { exports: { PNCounter }, subject: (it) => network(merging(it.PNCounter, show)) },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad add is refused and changes nothing", rule: 6, points: 3, polish: true },
    {
      given: () => new PNCounter("a"),
      unchanged: show,
      RangeError: [0.5, -0.5, NaN, Infinity, 2 ** 53].map((bad) => call("add", bad)),
    },
  );
});
