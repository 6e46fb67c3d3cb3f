import { expect, test } from "vitest";
import { finishedOn } from "./finished-on.ts";
import type { Achievements } from "./is-done.ts";
import { stepItem } from "./step-item.ts";

test("a round is finished on the day of the first one with a design that is not marked as abandoned", () => {
  const on = (day: number): string => new Date(2027, 0, day, 12).toISOString();
  const mocks = [
    { format: "design", isDrawn: false, at: on(4) },
    { format: "design", isDrawn: true, isAbandoned: true, at: on(5) },
    { format: "design", isDrawn: true, minutes: 2, at: on(6) },
  ];
  const achieved = { records: { of: () => ({ mocks }) }, walkThroughs: [] };
  const round = stepItem("round uber", { index: [], stateOf: () => "new" })!;
  expect(finishedOn(round, achieved as unknown as Achievements)).toBe("2027-01-06");
});
