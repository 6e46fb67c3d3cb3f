/** Judges `linearizability-checker`. Rules are those of katas/consensus/linearizability-checker/README.md. */
import fc from "fast-check";
import { defineSpec, equal, holds, stringify, throws } from "kata/harness";
import type * as Stub from "../../../katas/consensus/linearizability-checker/stub.ts";
import { partitionCases, searchCases } from "./cases.ts";
import { FAULTS, plant } from "./faults.ts";
import { historyOf, type History } from "./history.ts";
import { keyed, legal, mixed, small } from "./inputs.ts";
import { bruteForce, faultOfOrder } from "./model.ts";
import { keyedModelOf, modelOf, startingUndefined, type ObjectModel, type Op } from "./objects.ts";
import { alternating, KNOWN, KNOWN_INFO, rounds } from "./stories.ts";

const CALL = "checkLinearizable(history, model)";

defineSpec<typeof Stub>("linearizability-checker", ({ checkLinearizable }, check) => {
  const verdictOf = <State>({ ops }: History, model: ObjectModel<State>): Stub.Verdict => {
    const verdict: unknown = checkLinearizable(ops, model);
    const isVerdict =
      typeof verdict === "object" &&
      verdict !== null &&
      typeof (verdict as Stub.Verdict).ok === "boolean";
    if (!isVerdict) holds(false, CALL, "a verdict, with ok true or false", stringify(verdict));
    const { partition } = verdict as { partition?: string };
    if (model.partition === undefined) equal(partition, undefined, `${CALL}.partition`);
    return verdict as Stub.Verdict;
  };
  const judge = <State>(
    history: History,
    model: ObjectModel<State>,
    isLinearizable: boolean,
  ): void => equal(verdictOf(history, model).ok, isLinearizable, `${CALL}.ok`);
  const agrees = (history: History): void => {
    const expected = bruteForce(history.ops, modelOf(history.kind));
    const known = [...KNOWN, ...KNOWN_INFO].find(([one]) => one === history);
    if (known !== undefined && known[1] !== expected)
      throw new Error(`wrong oracle: ${history.text}`);
    judge(history, modelOf(history.kind), expected);
    const { ok } = verdictOf(history, startingUndefined(history.kind));
    equal(ok, expected, `${CALL}.ok, when the model's initial state is undefined`);
  };

  check.property(
    "accepts-legal",
    {
      claim: "a history recorded from a correct object is accepted",
      rule: [1, 2, 8],
      points: 20,
      runs: 70,
      cases: searchCases(checkLinearizable),
    },
    legal(60),
    (history) => judge(history, modelOf(history.kind), true),
  );

  check.property(
    "agrees-with-brute-force",
    {
      claim: "a small history is accepted exactly when trying every order finds a valid one",
      rule: [1, 2],
      points: 28,
      runs: 280,
      examples: KNOWN.map(([history]) => history),
    },
    small(1),
    agrees,
  );

  check.property(
    "order-is-valid",
    {
      claim: "order and longest respect the model and real time, and longest is a dead end",
      rule: [3, 4, 6],
      points: 20,
      runs: 200,
    },
    fc.record({
      isPartitioned: fc.boolean(),
      history: mixed,
    }),
    ({ isPartitioned, history }) => {
      const model = keyedModelOf(history.kind, isPartitioned);
      const verdict = verdictOf(history, model);
      const [name, indexes] = [verdict.ok ? "order" : "longest", indexesOf(verdict)];
      const isAmong = (op: Op): boolean =>
        verdict.ok || !isPartitioned || op.input.key === verdict.partition;
      const fault = faultOfOrder(indexes, history.ops, model, verdict.ok, isAmong);
      if (fault === undefined) return;
      const expected = verdict.ok
        ? "an order of the history"
        : "a valid prefix that cannot be extended";
      const shown = `${name} ${stringify(indexes)}: ${fault}`;
      holds(false, CALL, `${name} is ${expected}`, shown);
    },
  );

  check.property(
    "info-semantics",
    {
      claim: "an operation without a response takes effect at most once, any time after its call",
      rule: 5,
      points: 10,
      runs: 300,
      examples: KNOWN_INFO.map(([history]) => history),
    },
    small(4, 5, 3),
    agrees,
  );

  const namesFirstFailure = (history: History): void => {
    const { ops, kind } = history;
    // First, because sorting the history in place costs only polish.
    const verdict = verdictOf(history, keyedModelOf(kind, true));
    const keys = [...new Set(ops.map(({ input }) => input.key))];
    const ofKey = (key: string): Op[] => ops.filter(({ input }) => input.key === key);
    const isSmall = ops.length <= 7;
    const wrong = isSmall ? keys.find((key) => !bruteForce(ofKey(key), modelOf(kind))) : undefined;
    judge(history, keyedModelOf(kind, false), wrong === undefined);
    equal(verdict.ok, wrong === undefined, `${CALL}.ok, with partitions`);
    if (verdict.ok || wrong === undefined) return;
    equal(verdict.partition, wrong, `${CALL}.partition, the first without an order`);
    for (const key of keys) {
      const alone = historyOf(kind, ofKey(key));
      judge(alone, keyedModelOf(kind, true), bruteForce(alone.ops, modelOf(kind)));
    }
  };
  check.property(
    "partition",
    {
      claim: "partitioning does not change the verdict, and the first failing partition is named",
      rule: 6,
      points: 10,
      runs: 150,
      cases: partitionCases(checkLinearizable),
    },
    keyed(["y", "x", "z"]),
    namesFirstFailure,
  );

  check.property(
    "odd-partitions",
    { claim: "any string is the name of a partition", rule: 7, points: 2, runs: 50, polish: true },
    keyed(["10", "2", "__proto__", ""]),
    namesFirstFailure,
  );

  check.property(
    "bad-history",
    {
      claim:
        "a malformed history is refused, no history is changed, and each verdict is a fresh one",
      rule: 7,
      points: 5,
      runs: 100,
      polish: true,
    },
    fc.record({ history: small(2), index: fc.nat(5), fault: fc.constantFrom(...FAULTS) }),
    ({ history, index, fault }) => {
      // Not `check.rudeCaller`: it passes copies, and rule 7 is about the same frozen array.
      const model = modelOf(history.kind);
      for (const op of history.ops) Object.freeze(Object.freeze(op).input);
      const verdict = checkLinearizable(Object.freeze(history.ops), model);
      const shown = JSON.stringify(verdict);
      indexesOf(verdict).push(-1);
      const again = checkLinearizable(history.ops, model);
      equal(JSON.stringify(again), shown, `${CALL} again, after the caller changed its verdict`);
      const ops = [...history.ops];
      if (!plant(fault, ops, index)) return;
      const asked = ops.map((op) => ({ ...op }));
      const what = `checkLinearizable with ${fault}: ${historyOf(history.kind, ops).text}`;
      throws(() => checkLinearizable(ops, model), "RangeError", what);
      equal(ops, asked, `the history, after ${what} threw`);
    },
  );

  check.vector(
    "deep-history",
    {
      claim: "long histories do not overflow the stack, and dead ends are not searched twice",
      rule: [1, 9],
      points: 5,
    },
    ["sequential", "sequential, last read wrong", "six at a time"] as const,
    (shape) => {
      const ops = shape === "six at a time" ? rounds(4) : alternating(20_000);
      if (shape === "sequential, last read wrong") ops.push({ ...ops.pop()!, output: -1 });
      const verdict = checkLinearizable(ops, modelOf("register"));
      const what = `${ops.length} operations, ${shape}`;
      equal(verdict.ok, shape === "sequential", `${what}: ok`);
      if (shape === "six at a time") return;
      const indexes = indexesOf(verdict);
      equal(indexes.length, ops.length - (verdict.ok ? 0 : 1), `${what}: operations in order`);
      equal(
        indexes.findIndex((index, i) => index !== i),
        -1,
        `${what}: the first wrong entry`,
      );
      equal(checkLinearizable([], modelOf("register")), { ok: true, order: [] }, "no operations");
    },
  );
});

function indexesOf(verdict: Stub.Verdict): number[] {
  return verdict.ok ? verdict.order : verdict.longest;
}
