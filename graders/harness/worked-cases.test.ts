import fc from "fast-check";
import { expect, test } from "vitest";
import { judge, meta } from "../fixtures/judge-property.ts";
import type { Check } from "./check.ts";
import { usedMs } from "./host.ts";
import { equal } from "./violation.ts";
import { upTo } from "./worked-cases.ts";

const cases = {
  "3 items": () => equal([...upTo(3)], [0, 1, 2], "items"),
  "1,100 items": () => equal(Math.min([...upTo(1_100)].length, 1_024), 1_100, "size"),
};

test.each([
  [
    "random runs",
    (check: Check) => check.property("p", { ...meta, runs: 2, cases }, fc.nat(), () => {}),
  ],
  ["a table", (check: Check) => check.vector("p", { ...meta, cases }, [1, 2], () => {})],
])("cases follow %s, fail under their name and replay alone", async (_, declare) => {
  const { seed, path = "", ...record } = await judge(declare);
  const failure = { input: "1,100 items", what: "size", expected: "1100", actual: "1024" };
  expect(record).toMatchObject({ outcome: "violated", runs: 4, failure });
  expect(await judge(declare, { replay: { seed, path } })).toMatchObject({ runs: 1, failure });
  expect(await judge(declare, { replay: { seed, path: "1" } })).toMatchObject({
    outcome: "held",
    runs: 1,
  });
});

test("a subject that is too slow for a case is left to the budgets", async () => {
  const slow = () => {
    for (const _ of upTo(5_000)) for (const endMs = usedMs() + 1; usedMs() < endMs;);
    equal(1, 2, "the answer");
  };
  const record = await judge((check) =>
    check.vector("p", { ...meta, cases: { slow } }, [1], () => {}),
  );
  expect(record).toMatchObject({ outcome: "held", runs: 2, unfinishedCase: "slow" });
});
