import { expect, test } from "vitest";
import type { PropertyResult } from "../../model/grade-report.ts";
import { nextHint } from "./next-hint.ts";
import type { ScalingHint } from "./scaling-runs.ts";

const LADDERS = [
  { tests: ["viral", "outage"], calls: ["db.add"], steps: ["Who writes?", "Batch."] },
  { tests: ["viral", "outage"], calls: ["db.get link:*"], steps: ["Who reads?", "Cache."] },
  { tests: ["clicks"], steps: ["Too high or too low?"] },
];

function act(id: string, call: string, load = 5): PropertyResult {
  const figures = {
    hottest: "shard 1",
    nodes: [{ name: "shard 1", load }],
    measures: [{ value: 100 * load, limit: 100 }],
    flows: [
      { call: "db.write", keys: "link:*", ofHottest: 0.1 },
      { call, keys: "link:*", ofHottest: 0.9 },
    ],
  };
  return { id, act: figures } as PropertyResult;
}

function allHints(failures: PropertyResult[], taken: ScalingHint[] = []): ScalingHint[] {
  const hint = nextHint(LADDERS, failures, taken);
  return hint === undefined ? taken : allHints(failures, [...taken, hint]);
}

const textsOf = (hints: ScalingHint[]): string[] => hints.map(({ text }) => text);

test("hints go from the nudge to the idea, and two tests with one cause share them", () => {
  expect(allHints([act("viral", "db.get"), act("outage", "db.get")])).toEqual([
    { test: "viral", step: 1, of: 2, text: "Who reads?" },
    { test: "viral", step: 2, of: 2, text: "Cache." },
  ]);
});

test("a hint follows what fails now, not what failed at the last hint", () => {
  const taken = allHints([act("viral", "db.get")]).slice(0, 1);
  const failures = [{ id: "clicks" } as PropertyResult, act("viral", "db.add")];
  expect(textsOf(allHints(failures, taken))).toEqual([
    "Who reads?",
    "Too high or too low?",
    "Who writes?",
    "Batch.",
  ]);
});

test.each([
  [{ id: "retries" } as PropertyResult, "Read the trace"],
  [act("viral", "bus.publish"), "Find the limit"],
  [act("viral", "db.get", 0.2), "stays within its limits"],
])("a failure that no ladder fits gets general hints", (failure, words) => {
  expect(nextHint(LADDERS, [failure], [])?.text).toContain(words);
});
