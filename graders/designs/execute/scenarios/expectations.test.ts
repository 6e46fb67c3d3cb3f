import { expect, test } from "vitest";
import { Never } from "../../problem/scenario.ts";
import { expectationCheckOf } from "./expectations.ts";
import type { Schedule } from "./schedule.ts";
import type { CallState } from "./world.ts";

test.each<[CallState, string[]]>([
  ["succeeded", ["successes"]],
  ["refused", ["refusals"]],
  ["refused and charged", ["refusals", "lostPayments"]],
  ["refused and stored", ["refusals", "keptUpdates"]],
  ["crashed", []],
])("a call that ends as %j counts among %j", (state, expected) => {
  const isCounted = (count: string) => {
    const scenario = { never: [Never.parse({ count, above: 0, got: "One call" })], must: [] };
    const schedule = { scenario, calls: [{ call: "buy", by: "Ana" }] } as unknown as Schedule;
    return expectationCheckOf(schedule)({ calls: [state], sent: [], isOver: true }) !== undefined;
  };
  const counts = ["successes", "refusals", "lostPayments", "keptUpdates"];
  expect(counts.filter(isCounted)).toEqual(expected);
});
