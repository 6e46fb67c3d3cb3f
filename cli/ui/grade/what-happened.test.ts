import { expect, test } from "vitest";
import type { PropertyResult } from "../../../graders/model/index.ts";
import { whatHappened } from "./what-happened.ts";

const measures = [
  { label: "p99 latency", value: 20, limit: 500 },
  { label: "hottest node", value: 869, limit: 100 },
];

test.each([
  [{ act: { measures, wrongAnswers: 0 } }, "Over the limit: hottest node."],
  [{ act: { measures: measures.slice(0, 1), wrongAnswers: 42 } }, "It gave 42 wrong answers."],
  [{ failure: { what: "clicks()", expected: "1", actual: "0" } }, "Expected: 1 · Got: 0"],
  [{ outcome: "not-run" }, undefined],
])("a failed test says what happened, and not what it claims", (result, text) => {
  expect(whatHappened({ claim: "no shard is overloaded", ...result } as PropertyResult)).toBe(text);
});
