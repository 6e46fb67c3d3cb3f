/** Properties of `anomaly-checker`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { defineSpec, equal, holds, inSwarm, stringify } from "kata/harness";
import type * as Stub from "../../../katas/transactions/anomaly-checker/stub.ts";
import { histories, parse, ring, serial } from "./inputs.ts";
import { kindsBetween, nameOf, worst } from "./model.ts";

const [orderly, wild] = [histories({ orderly: true }), histories({ orderly: false })];
/** Names that run together with each other and with versions. */
const lookalikes = [1, 10, 2 ** 32].flatMap((stride) =>
  [true, false].map((isOrderly) =>
    histories({
      orderly: isOrderly,
      stride,
      keys: ["k", "k1", "K", "1k"],
      ids: ["1", "11", "12", "2", "a", "A", "111"],
    }),
  ),
);
const mixed = inSwarm(fc.oneof(orderly, wild), fc.oneof(...lookalikes));
const always = (...cases: string[][]): fc.Arbitrary<string[]>[] =>
  cases.map((it) => fc.constant(it));

/** The anomalies that Hermitage (github.com/ept/hermitage) tests for, as a database without isolation shows them. */
const TEXTBOOK: [Stub.Finding["anomaly"], string[]][] = [
  ["G0", ["A: w(x,1) w(y,2)", "B: w(x,2) w(y,1)"]],
  ["G1a", ["A: w(x,1) abort", "B: r(x,1)"]],
  ["G1c", ["A: r(y,1) w(x,1)", "B: r(x,1) w(y,1)"]],
  ["G-single", ["A: r(x,0) w(x,1)", "B: r(x,0) w(x,2)"]],
  ["G-single", ["A: r(x,0) r(y,1)", "B: r(x,0) r(y,0) w(x,1) w(y,1)"]],
  ["G2-item", ["A: r(x,0) r(y,0) w(x,1)", "B: r(x,0) r(y,0) w(y,1)"]],
  ["G2-item", ["A: r(x,0) r(y,0) w(x,1)", "B: r(y,0) w(y,1)", "C: r(x,0) r(y,1)"]],
];

const LONG = (
  [
    ["ww", "G0"],
    ["wr", "G1c"],
    ["rw", "G2-item"],
  ] as const
).map(([edges, anomaly]) => ({
  history:
    "T0 to T299, with one edge from each transaction to the next, and one from T299 back to T0",
  edges,
  anomaly,
}));

defineSpec<typeof Stub>("anomaly-checker", ({ dependencies, findAnomaly }, check) => {
  const checkEdges = (lines: string[]): void => {
    const history = parse(lines);
    const expected = history.flatMap((from) =>
      history.flatMap((to) =>
        kindsBetween(history, from, to).map((kind) => `${from.id} -${kind}-> ${to.id}`),
      ),
    );
    const actual = dependencies(parse(lines)).map((it) => `${it.from} -${it.kind}-> ${it.to}`);
    equal([...new Set(actual)].sort(), expected.sort(), "the edges");
  };
  const checkName = (lines: string[]): void => {
    const [expected, actual] = [worst(parse(lines)), findAnomaly(parse(lines))];
    holds(
      expected ? actual?.anomaly === expected.anomaly : actual === null,
      "the finding",
      expected ? `${expected.anomaly}, as among ${expected.ids.join(", ")}` : "null",
      stringify(actual),
    );
  };
  const checkEvidence = (lines: string[]): void => {
    const [history, found] = [parse(lines), findAnomaly(parse(lines))];
    if (!found) return;
    const members = history
      .filter((it) => found.ids.includes(it.id))
      .sort((a, b) => found.ids.indexOf(a.id) - found.ids.indexOf(b.id));
    holds(
      members.length === found.ids.length && nameOf(history, members) !== null,
      "ids",
      "a cycle with each ID once, or an aborted writer and its reader",
      stringify(found),
    );
    if (found.anomaly === worst(history)?.anomaly)
      equal(nameOf(history, members), found.anomaly, `what ${found.ids.join(", ")} show`);
  };

  check.property(
    "edges",
    {
      claim: "the edges are those of the definition",
      rule: [1, 2],
      points: 25,
      runs: 100,
      swarmRuns: 100,
      once: always(
        ["A: w(x,9)", "B: w(x,10)", "C: r(x,0)"],
        ["A: w(x,1) abort", "B: w(x,2)", "C: r(x,0) r(x,1)"],
        ["A: w(x1,1) w(x,11)", "B: r(x1,1) r(1x,0)", "C: w(1x,1) w(x,1000000000000000)"],
        ["A: w(k,10) w(1k,1)", "B: r(k1,0) w(k,11)", "C: r(1k,1) w(k1,1)"],
        ["1: w(x,1)", "12: r(x,1)", "11: w(y,1)", "2: r(y,1)"],
      ),
    },
    mixed,
    checkEdges,
  );

  check.property(
    "matches-model",
    {
      claim: "the finding names the most severe anomaly, and is null without one",
      rule: [3, 4],
      points: 35,
      runs: 200,
      once: always(
        ["A: w(x,1) abort", "B: r(x,1) abort"],
        ["A: w(x,1) w(y,2)", "B: w(x,2) w(y,1) r(z,1)", "C: w(z,1) abort"],
        ["A: r(x,0) w(y,1)", "B: r(y,0) w(x,1)", "C: r(z,0) w(z,1)", "D: r(z,0) w(z,2)"],
        ["A: w(x,1)", "B: r(x,1) w(y,1)", "C: w(y,2) w(z,1)", "D: r(z,1) r(x,0)"],
        ["A: w(x,1) r(y,1)", "B: w(x,2) w(y,1)"],
      ),
    },
    mixed,
    checkName,
  );

  check.property(
    "evidence",
    {
      claim: "the IDs of a finding show that very anomaly",
      rule: 5,
      points: 20,
      runs: 80,
      once: always(ring(3, "ww"), ring(4, "wr"), ring(3, "rw"), TEXTBOOK[1]![1]),
    },
    mixed,
    checkEvidence,
  );

  check.vector(
    "textbook",
    { claim: "the well-known anomalies get their names", rule: [3, 4], points: 10 },
    TEXTBOOK.map(([anomaly, history]) => ({ history, anomaly })),
    ({ history, anomaly }) => equal(findAnomaly(parse(history))?.anomaly, anomaly, "the anomaly"),
  );

  check.vector(
    "long-histories",
    {
      claim: "the answer is right however long the chain of dependencies",
      rule: [4, 6],
      points: 5,
    },
    LONG,
    ({ edges, anomaly }) => {
      const found = findAnomaly(parse(ring(300, edges)));
      equal(
        [found?.anomaly, found?.ids.length],
        [anomaly, 300],
        "the anomaly and its number of IDs",
      );
      equal(
        findAnomaly(serial(2_000)),
        null,
        "the finding for 2,000 transactions that ran one by one",
      );
    },
  );

  check.property(
    "odd-names",
    { claim: "no key or ID is special", rule: 7, points: 2, runs: 30, polish: true },
    histories({
      orderly: false,
      keys: ["__proto__", "constructor", "1:x", ""],
      ids: ["__proto__", "constructor", "", "a:b"],
    }),
    (lines) => {
      checkEdges(lines);
      checkName(lines);
    },
  );

  check.property(
    "history-unchanged",
    { claim: "a call leaves the history as it was", rule: 7, points: 3, runs: 30, polish: true },
    mixed,
    (lines) => {
      const history = parse(lines);
      dependencies(history);
      findAnomaly(history);
      equal(history, parse(lines), "the history afterwards");
    },
  );
});
