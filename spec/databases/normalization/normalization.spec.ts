/** Properties of `normalization`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, defineSpec, equal } from "kata/harness";
import type * as Stub from "../../../katas/databases/normalization/stub.ts";
import { oddSketches, type Sketch, sketch, sketches, tableOf, TRICKY, WIDE } from "./inputs.ts";
import { judgesOf, type Question } from "./judge.ts";

const ODD_NAMES = [
  ["a", "b", "ab", "a,b", ",", ""],
  ["__proto__", "constructor", "1", "01", "A", "a"],
  ["a", "b", "a b", "a|b", "a\0b", "a:b"],
];
const WORDS = "id name dept head city zip phone email role team".split(" ");
const OF_TABLES = ["candidateKeys", "normalForm", "splitToBcnf", "splitTo3nf"] as const;

defineSpec<typeof Stub>("normalization", (subject, check) => {
  const once = TRICKY.map((table) => fc.constant(table));
  const judge = (question: Question) => (table: Sketch) => judgesOf(subject, table)[question]();
  const judgeAll = (table: Sketch, names?: readonly string[]): void =>
    Object.values(judgesOf(subject, table, names)).forEach((one) => one());

  check.property(
    "closure",
    { claim: "a closure holds exactly what follows", rule: 1, points: 15, runs: 40, once },
    sketches,
    judge("closures"),
  );

  check.property(
    "keys",
    { claim: "the keys are all minimal superkeys", rule: 2, points: 15, runs: 60, once },
    sketches,
    judge("keys"),
  );

  check.property(
    "normal-form",
    { claim: "the normal form is the highest that holds", rule: [2, 3], points: 20, once },
    sketches,
    judge("form"),
  );

  check.property(
    "bcnf-split",
    { claim: "the split is lossless and in BCNF", rule: [4, 5, 6], points: 17, runs: 80, once },
    sketches,
    judge("bcnf"),
  );

  check.property(
    "3nf-split",
    { claim: "the split loses nothing and is in 3NF", rule: [4, 5, 7], points: 17, runs: 80, once },
    sketches,
    judge("third"),
  );

  check.vector(
    "wide-tables",
    { claim: "the answers are right for ten columns with real names", rule: 11, points: 5 },
    WIDE,
    (table) => judgeAll(table, WORDS),
  );

  const odd = [sketch("AB", "→A"), sketch("AB", "→AB"), sketch("ABC", "AA→BB", "C→C", "B→")];
  check.property(
    "odd-dependencies",
    {
      claim: "odd sides follow the rules",
      rule: 8,
      points: 3,
      runs: 30,
      examples: odd,
      polish: true,
    },
    oddSketches,
    (table) => {
      judgeAll(table);
      equal(subject.closure(["Z", "Z"], []), ["Z"], 'closure(["Z", "Z"], [])');
    },
  );

  check.property(
    "any-names",
    { claim: "any string names a column", rule: 9, points: 2, runs: 20, polish: true },
    fc.record({ table: sketches, names: fc.constantFrom(...ODD_NAMES) }),
    ({ table, names }) => judgeAll(table, names),
  );

  check.property(
    "no-surprises",
    { claim: "no array is changed or shared", rule: 9, points: 3, runs: 20, once, polish: true },
    sketches,
    ({ columns, dependencies }) => {
      // Out of order, so that sorting in place shows.
      const table = sketch(columns.split("").toReversed().join(""), ...dependencies);
      const lent = tableOf(table);
      const calls = {
        closure: () => [subject.closure(lent.columns, lent.dependencies)],
        candidateKeys: () => subject.candidateKeys(lent),
        splitToBcnf: () => subject.splitToBcnf(lent),
        splitTo3nf: () => subject.splitTo3nf(lent),
      };
      subject.normalForm(lent);
      for (const [name, ask] of Object.entries(calls)) {
        const first = ask();
        const before = first.map((set) => [...set]);
        for (const set of first) set.push("spoiled");
        equal(lent, tableOf(table), `the table after ${name} and a change to its result`);
        equal(ask(), before, `${name} after the caller changed its earlier result`);
      }
    },
  );

  check.refuses(
    "bad-input",
    { claim: "a table that makes no sense is refused", rule: 10, points: 3, polish: true },
    {
      given: () => subject,
      RangeError: [
        sketch(""),
        sketch("ABA"),
        sketch("AB", "A→B", "AZ→B"),
        sketch("AB", "A→BZ"),
      ].flatMap((table) => OF_TABLES.map((name) => call(name, tableOf(table)))),
    },
  );
});
