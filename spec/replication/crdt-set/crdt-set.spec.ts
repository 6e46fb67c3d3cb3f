/** Judges `crdt-set` against the adds that each replica has heard of, less those that were cancelled. */
import {
  arg,
  call,
  type CallTable,
  defineSpec,
  equal,
  longScripts,
  scripts,
  stringify,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/replication/crdt-set/stub.ts";
import { removalCases, tagCases } from "./cases.ts";
import {
  afterTurns,
  crowd,
  lookalikes,
  merging,
  obeysLaws,
  ODD_REPLICAS,
  REPLICAS,
  showsWhatItHeard,
  story,
  thenMerged,
  traffic,
} from "../crdts/judges.ts";
import { network } from "../crdts/network.ts";

const element = arg.key(["x", "y"]);
const among = (names: string[], elements = element): CallTable => ({
  add: [6, arg.each(names), elements],
  remove: [4, arg.each(names), elements],
  ...traffic(names),
});
/** Without the sweep, which would take most of the time that a spec has. */
const mixed = scripts<object>({ writes: among(REPLICAS) }).withoutSweep();

const add = (at: string) => call("add", at, "x");
const remove = (at: string) => call("remove", at, "x");
const send = (from: string, to: string) => call("send", from, to);
const ADD_AGAIN = story(
  add("a"),
  send("a", "b"),
  remove("b"),
  add("a"),
  send("b", "a"),
  send("a", "b"),
);
const REMOVED = story(
  add("a"),
  send("a", "b"),
  remove("b"),
  send("b", "a"),
  call("resend", "b", 2),
);
const CROSSING = [add("a"), add("b"), send("a", "c"), remove("a"), send("b", "a"), remove("b")];
/** Both hold "x" before the last step, each under a tag that the other has cancelled. */
const CROSSED = story(...CROSSING, send("c", "b"), send("a", "b"));
/** The tag of a concurrent add must outlive the remove of the other one. */
const TWO_TAGS = story(
  add("a"),
  add("b"),
  send("a", "c"),
  send("b", "c"),
  remove("a"),
  send("a", "c"),
  remove("b"),
  send("b", "c"),
);
/** Two states have heard of the same adds and have the same size, and still differ. */
const SAME_SIZE = story(
  add("a"),
  call("add", "a", "y"),
  send("a", "b"),
  remove("a"),
  call("remove", "b", "y"),
  send("a", "c"),
  send("b", "c"),
);
/** An empty state is news too: it overtakes the add that it cancels. */
const OVERTAKEN = [[], [add("b"), remove("b")]].map((past) =>
  story(...past, add("a"), send("a", "c"), remove("a"), send("a", "b"), send("c", "b")),
);
const RESTART = story(
  add("a"),
  remove("a"),
  send("a", "b"),
  call("restart", "a"),
  add("a"),
  send("a", "b"),
);

function show(set: Stub.ORSet): string {
  const values = [...set.values()].sort();
  const odd = ["x", "y", "", ...values.slice(0, 1)].find(
    (it) => set.has(it) !== values.includes(it),
  );
  const doubt = odd === undefined ? "" : `, but has("${odd}") is ${stringify(set.has(odd))}`;
  return JSON.stringify(values) + doubt;
}

defineSpec<typeof Stub>("crdt-set", ({ ORSet }, check) => {
  const sets = merging(ORSet, show);
  const likeModel = showsWhatItHeard(sets, (edits) => {
    const added = edits.filter((it) => it.method === "add").map((it) => it.args[0] as string);
    return JSON.stringify([...new Set(added)].sort());
  });

  check.referee(
    "one-replica",
    { claim: "alone, a replica is an ordinary set", rule: [1, 2], points: 10, runs: 20 },
    mixed.with({ writes: among(["a"]) }).only("add", "remove"),
    likeModel,
  );

  check.referee(
    "add-wins",
    {
      claim: "a remove cancels the adds that it has seen, and no others",
      rule: [1, 2],
      points: 20,
      runs: 30,
      cases: tagCases(ORSet),
      once: [ADD_AGAIN, REMOVED],
    },
    mixed.with({ writes: among(["a", "b"]) }).only("add", "remove", "send"),
    likeModel,
  );

  check.referee(
    "no-resurrection",
    {
      claim: "a state that arrives late undoes nothing",
      rule: [3, 4],
      points: 15,
      runs: 30,
      cases: removalCases(ORSet),
      once: [REMOVED, ...OVERTAKEN],
    },
    mixed.only("add", "remove", "send", "resend"),
    likeModel,
  );

  check.referee(
    "merge-laws",
    {
      claim: "the order, grouping and repeats of merges do not matter",
      rule: 4,
      points: 12,
      runs: 4,
      once: [thenMerged(story(...CROSSING))],
    },
    thenMerged(mixed.only("add", "remove", "send").with({ maxSteps: 8 })),
    obeysLaws(sets),
  );

  check.referee(
    "matches-model",
    {
      claim: "a replica shows the adds that it has heard of and that are not cancelled",
      rule: [3, 5],
      points: 20,
      runs: 40,
      once: [
        CROSSED,
        longScripts(mixed, 300),
        TWO_TAGS,
        RESTART,
        crowd(["x"], remove("a"), call("gather", "a")),
        ...lookalikes(["x"], remove),
        SAME_SIZE,
      ],
    },
    mixed,
    likeModel,
  );

  check.vector(
    "no-tombstones",
    {
      claim: "the state holds the whole set, and nothing of what was removed",
      rule: [3, 6, 7],
      points: 15,
    },
    [{ pairs: 500, elements: 12_000 }],
    ({ pairs, elements }) => {
      const last = afterTurns(sets, pairs, (set, i) => {
        set.add("x");
        set.add(`e${i}`);
        set.remove(`e${i}`);
      });
      const history = `"x" was added ${pairs} times, and ${pairs} others were added and removed`;
      within(
        JSON.stringify(last.state()).length,
        1,
        1_000,
        `characters in a state, after ${history}`,
      );

      const [writer, reader] = [new ORSet("a"), new ORSet("b")];
      for (let i = 0; i < 200; i += 1) {
        writer.add("x");
        reader.merge(writer.state());
      }
      const what = 'characters in a state, after merging each of 200 adds of "x"';
      within(JSON.stringify(reader.state()).length, 1, 1_000, what);

      const large = new ORSet("d");
      for (let i = 0; i < elements; i += 1) large.add(`e${i}`);
      const copy = new ORSet("e");
      copy.merge(large.state());
      equal(copy.values().length, elements, `values().length after merging ${elements} elements`);
    },
  );

  check.referee(
    "odd-names",
    {
      claim: "any string can be an element or name a replica",
      rule: 8,
      points: 4,
      runs: 15,
      once: [story(add("__proto__"), send("__proto__", "a"), remove("a"), send("__proto__", "a"))],
      polish: true,
    },
    mixed.with({ writes: among(ODD_REPLICAS, arg.key(["__proto__", "constructor", "a:b"])) }),
    likeModel,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a set", rule: 8, points: 4, runs: 1, polish: true },
    story(add("a"), send("a", "b"), send("b", "c"), remove("c"), send("c", "b"), send("c", "a")),
    { exports: { ORSet }, subject: (it) => network(merging(it.ORSet, show)) },
  );
});
