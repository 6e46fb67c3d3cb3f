import { expect, test } from "vitest";
import { MINUTE, newSession } from "../../../fixtures/typed-session.ts";
import { friendTime } from "./friend-clock.ts";

test("the clock waits for the start, runs through a long silence, stops for a pause, and does not run for days", () => {
  const session = newSession({ role: "friend" });
  const minutesAt = (minute: number) => friendTime(session, minute * MINUTE) / MINUTE;
  expect(minutesAt(100)).toBe(0);
  session.apply({ kind: "continued", at: 0, epochMs: 100 * MINUTE });
  expect([99, 140].map(minutesAt)).toEqual([0, 40]);
  session.apply({ kind: "paused", at: 40 * MINUTE, epochMs: 140 * MINUTE });
  expect(minutesAt(150)).toBe(40);
  session.apply({ kind: "continued", at: 40 * MINUTE, epochMs: 150 * MINUTE });
  expect([152, 5000].map(minutesAt)).toEqual([42, 75]);
});
