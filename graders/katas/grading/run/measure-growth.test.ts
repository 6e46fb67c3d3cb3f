import { expect, test } from "vitest";
import { lookAtGrowth, measureGrowth } from "./measure-growth.ts";
import { runSteps } from "./steps.ts";

const sides = { attempt: { name: "attempt" }, reference: { name: "reference" }, warmers: [] };

// No timing is beyond a slope of 100, or within one of -100, so the clock decides nothing here.
test.each([
  ["a look at a flat attempt", lookAtGrowth, 100, ["attempt"]],
  ["a look at a steep attempt", lookAtGrowth, -100, ["attempt", "reference"]],
  ["a full measurement", measureGrowth, 100, ["attempt", "reference"]],
])("%s fills and reports only the sides that it needs", async (_, measure, maxExcess, needed) => {
  const sizes = [1, 10, 100];
  const fills: string[] = [];
  const setup = (subject: object, size: number) => {
    fills.push(`${(subject as { name: string }).name} ${size}`);
    return () => Array.from({ length: 500 }, (_, i) => i);
  };
  const points = await runSteps(
    measure({ id: "a", rule: 1, what: "a", sizes, maxExcess, setup }, sides),
  );
  expect(fills).toEqual(needed.flatMap((side) => sizes.map((size) => `${side} ${size}`)));
  const times = Object.fromEntries(needed.map((side) => [`${side}Ms`, expect.any(Number)]));
  expect(points).toStrictEqual(sizes.map((size) => ({ size, ...times })));
});
