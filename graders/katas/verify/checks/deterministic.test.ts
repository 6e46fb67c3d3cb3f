import { expect, test } from "vitest";
import type { Finding } from "../../../model/finding.ts";
import type { Kata } from "../../../model/kata.ts";
import type { PropertyRecord } from "../../../model/outcome.ts";
import type { Evidence } from "../evidence.ts";
import { deterministic } from "./deterministic.ts";

const held: PropertyRecord = {
  t: "outcome",
  subject: "reference",
  id: "p",
  outcome: "held",
  runs: 40,
  shrinks: 0,
  ms: 1,
  seed: 7,
};
const broken: PropertyRecord = {
  ...held,
  outcome: "violated",
  runs: 3,
  path: "2:0:1",
  failure: { what: "n", actual: "4", stack: "at a" },
};
const smaller: Partial<PropertyRecord> = { path: "2:0:1:1", failure: { what: "n", actual: "1" } };

function findingsOf(one: PropertyRecord, two?: PropertyRecord, kind = "complete"): Finding[] {
  const runOf = (record: PropertyRecord | undefined) =>
    new Map([["reference", { records: record === undefined ? [] : [record], end: { kind } }]]);
  const reference = { name: "reference", file: "solution.ts" };
  const kata = { reference, stub: reference, wrongs: [], alternatives: [] } as unknown as Kata;
  const evidence = { kata, first: runOf(one), second: runOf(two) } as unknown as Evidence;
  // The reference doubles as the stub, so every finding appears twice.
  const findings = deterministic.find(evidence);
  return findings.slice(findings.length / 2);
}

test.each<[string, PropertyRecord, PropertyRecord | undefined, number]>([
  ["nothing differs", broken, { ...broken, ms: 9 }, 0],
  ["only the stack differs", broken, { ...broken, failure: { what: "n", actual: "4" } }, 0],
  ["the outcome differs", held, broken, 1],
  ["the second run has no record", held, undefined, 1],
  ["the counterexample differs", broken, { ...broken, ...smaller }, 1],
  ["the failing run differs", broken, { ...broken, runs: 4 }, 1],
  [
    "the first ran out of time while shrinking",
    { ...broken, cutShort: true },
    { ...broken, ...smaller },
    0,
  ],
  [
    "the second ran out of time while shrinking",
    { ...broken, ...smaller },
    { ...broken, cutShort: true },
    0,
  ],
  [
    "the failing run differs, and shrinking was cut short",
    { ...broken, cutShort: true },
    { ...broken, runs: 4 },
    1,
  ],
  ["one held, and the other was cut short while shrinking", { ...broken, cutShort: true }, held, 1],
  [
    "both are too slow, after different numbers of runs",
    { ...held, outcome: "too-slow" },
    { ...held, outcome: "too-slow", runs: 9 },
    0,
  ],
  [
    "one held, and the other was too slow to finish",
    held,
    { ...held, outcome: "too-slow", runs: 9 },
    0,
  ],
  [
    "one was too slow to reach the failing run",
    { ...held, outcome: "too-slow", runs: 2 },
    broken,
    0,
  ],
  [
    "a slow one got past the run where the other failed",
    broken,
    { ...held, outcome: "too-slow" },
    1,
  ],
])("two runs with the same seed: %s", (_, one, two, findings) => {
  expect(findingsOf(one, two)).toHaveLength(findings);
});

test("properties that a timed-out run did not reach are not compared", () => {
  expect(findingsOf(broken, undefined, "stopped")).toHaveLength(0);
  expect(findingsOf(held, broken, "stopped")).toHaveLength(1);
});

test("a worked case that only one run finished is blamed on the machine's speed", () => {
  expect(findingsOf(broken, held)[0]).not.toHaveProperty("timing");
  expect(findingsOf(broken, { ...held, unfinishedCase: "130,000 keys" })).toMatchObject([
    { timing: "clear", message: expect.stringContaining('finish the case "130,000 keys"') },
  ]);
});
