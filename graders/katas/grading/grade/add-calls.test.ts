import { expect, test } from "vitest";
import type { PropertyRecord } from "../../../model/outcome.ts";
import { withRerun } from "./add-calls.ts";

const failure = { what: 'has("a")', expected: "true", actual: "false" };
const steps = ['add("a")', 'has("a") -> false'];

function after(rerun: Partial<PropertyRecord>) {
  return withRerun(failure, { runs: 1, ...rerun } as PropertyRecord);
}

test("the same failure gains the calls of its second run", () => {
  expect(after({ failure: { ...failure, steps } })).toEqual({ ...failure, steps });
});

test("an input that passes by itself points to shared state", () => {
  expect(after({}).note).toContain("static field");
});

test.each<[string, Partial<PropertyRecord>]>([
  ["fails in another way", { failure: { ...failure, actual: "undefined", steps } }],
  ["makes only the call that was checked", { failure: { ...failure, steps: steps.slice(1) } }],
  ["is too slow to finish", { unfinishedCase: "12,000 keys" }],
  ["does not find the input", { runs: 0 }],
])("a second run that %s adds nothing", (_, rerun) => {
  expect(after(rerun)).toEqual(failure);
});
