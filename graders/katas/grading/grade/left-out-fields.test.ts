import { expect, test } from "vitest";
import type { PropertyResult } from "../../../model/grade-report.ts";
import { withLeftOutFields } from "./left-out-fields.ts";

const STUB = `export interface Options {
  readonly users: number;
  readonly clock: Clock;
  /** At least 1, default 1.5. */
  readonly peak?: number;
  /** An integer, or Infinity (default). */
  readonly limit?: number;
  /** Default: no limit. */
  readonly budget?: Budget;
}`;
const PEAK = { name: "peak", default: "1.5" };

test.each([
  ['{"users":1}', [PEAK, { name: "limit" }]],
  ['{"setup":{"users":1,"limit":2},"steps":[get("}")]}', [PEAK]],
  ['[{"users":1,"peak":2},{"users":1,"limit":2}]', undefined],
  ['{"limit":2}', undefined],
  ['{"users":1,"bytes":2}', undefined],
  ['"{\\"users\\":1}"', undefined],
])("the input %s leaves out %j", (input, expected) => {
  const property = { failure: { what: "", input } } as PropertyResult;
  expect(withLeftOutFields([property], STUB)[0]?.leftOut).toEqual(expected);
});
