/** Grades session-guarantees on replicas that lag, jump ahead, start again and fail. */
import { arg, call, defineSpec, FRAGILE_TEXT, scripts, type Call } from "kata/harness";
import type * as Stub from "../../../katas/replication/session-guarantees/stub.ts";
import { failureCases, replicaCases, tokenCases } from "./cases.ts";
import { allRulesAfter, causesFirst, judgedBy, keeps, sparesPrimary } from "./referee.ts";

const [key, value, replica] = [arg.key(["a", "b"]), arg.newId(), ["r1", "r2"]];
const story = (replicas: number, ...steps: Call[]) => ({ setup: { replicas }, steps });
const [write, other, read] = [
  call("write", "a", "A"),
  call("othersWrite", "a", "B"),
  call("read", "a"),
];
const [catchUp, rebuild] = [call("catchUp", "r1"), call("rebuild", "r1")];

const stories = [
  story(1, write, call("catchUpAfterNextCall", "r1"), read),
  story(1, other, call("catchUpAfterNextCall", "r1"), read, rebuild, read),
  story(1, write, other, read, call("applyOne", "r1"), read),
  story(1, other, call("othersWrite", "b", "C"), catchUp, call("read", "b"), rebuild, read),
  ...["", FRAGILE_TEXT].map((text) => story(1, call("write", "a", text), catchUp, read)),
  story(1, other, call("write", "b", "C"), call("read", "c"), read),
  story(
    1,
    write,
    catchUp,
    call("othersWrite", "a", ""),
    call("catchUpAfterNextCall", "r1"),
    read,
    read,
    rebuild,
    call("applyOne", "r1"),
    read,
  ),
  story(1, write, call("othersWrite", "a", ""), read, call("applyOne", "r1"), read),
  story(1, write, catchUp, other, write, call("applyOne", "r1"), read),
];

const all = scripts<{ replicas: number }>({
  setup: { replicas: [2, 1, 3, 0] },
  writes: {
    write: [3, key, value],
    othersWrite: [4, key, value],
    catchUp: [3, replica],
    applyOne: [2, replica],
    rebuild: [2, replica],
    catchUpAfterNextCall: [1, replica],
    resume: [2],
    newUser: [1],
    stop: [2, [...replica, "primary"]],
    stopAfterNextCall: [1, replica],
    start: [2, [...replica, "primary"]],
  },
  reads: { read: [9, key] },
  maxSize: 400,
  historySteps: 400,
  depth: 2,
  stories: [
    story(1, other, catchUp, read, call("resume"), call("resume"), rebuild, read),
    story(1, write, call("newUser"), read),
  ],
});
const MOVES = [
  "write",
  "othersWrite",
  "read",
  "catchUp",
  "applyOne",
  "rebuild",
  "catchUpAfterNextCall",
];
const lagging = all.only(...MOVES).with({ stories });
const failing = all.only(...MOVES, "stop", "stopAfterNextCall", "start").with({
  stories: [
    story(
      2,
      call("stopAfterNextCall", "r1"),
      read,
      call("stop", "r2"),
      read,
      call("start", "r1"),
      read,
    ),
    story(1, write, call("stop", "primary"), read, write, catchUp, read),
  ],
});

defineSpec<typeof Stub>("session-guarantees", ({ Session }, check) => {
  check.referee(
    "read-your-writes",
    { claim: "a user sees their own writes", rule: [1, 2, 6], points: 20, runs: 40 },
    lagging,
    judgedBy(Session, keeps("read your writes")),
  );

  check.referee(
    "monotonic-reads",
    { claim: "a key never goes back to an older value", rule: [3, 6], points: 20, runs: 40 },
    lagging,
    judgedBy(Session, keeps("monotonic reads")),
  );

  check.referee(
    "causes-first",
    { claim: "a user who has seen a write sees all earlier ones", rule: 4, points: 15, runs: 40 },
    lagging,
    judgedBy(Session, causesFirst),
  );

  check.referee(
    "spares-primary",
    {
      claim: "the primary is read only when no replica is far enough along",
      rule: 5,
      points: 20,
      runs: 40,
      cases: replicaCases(Session),
    },
    lagging,
    judgedBy(Session, sparesPrimary),
  );

  check.referee(
    "failures",
    {
      claim: "a failed server costs neither a guarantee nor the other replicas",
      rule: 7,
      points: 10,
      runs: 40,
      cases: failureCases(Session),
    },
    failing,
    judgedBy(Session, allRulesAfter("stop", "stopAfterNextCall")),
  );

  check.referee(
    "tokens",
    {
      claim: "every rule holds across tokens, and for each user separately",
      rule: 8,
      points: 15,
      runs: 40,
      swarmRuns: 80,
      cases: tokenCases(Session),
    },
    all,
    judgedBy(Session, allRulesAfter("resume", "newUser")),
  );
});
