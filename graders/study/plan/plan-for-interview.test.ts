import { expect, test } from "vitest";
import { addDays } from "../calendar-date.ts";
import { planForInterview } from "./plan-for-interview.ts";

const TODAY = "2026-12-28";

test.each([
  [0, 7],
  [13, 7],
  [14, 14],
  [34, 14],
  [35, undefined],
])("with %d days left, a new plan has days: %s", (left, days) => {
  expect(planForInterview(addDays(TODAY, left), TODAY, undefined)).toMatchObject({
    start: TODAY,
    days,
  });
});

test.each([
  { elapsed: 3, left: 11, days: 14, stays: true },
  { elapsed: 3, left: 20, days: 14, stays: true },
  { elapsed: 3, left: undefined, days: 14, stays: true },
  { elapsed: 10, left: 2, days: 14, stays: true },
  { elapsed: 3, left: 8, days: 7, stays: false },
  { elapsed: 3, left: 40, days: undefined, stays: false },
  { elapsed: 14, left: 14, days: 14, stays: false },
])(
  "after $elapsed of 14 days, with $left left, the plan stays: $stays",
  ({ elapsed, left, days, stays }) => {
    const current = { start: addDays(TODAY, -elapsed), days: 14, minutes: 60, edition: 2 } as const;
    const interview = left === undefined ? undefined : addDays(TODAY, left);
    expect(planForInterview(interview, TODAY, current)).toEqual({
      ...current,
      start: stays ? current.start : TODAY,
      days,
      interview,
    });
  },
);
