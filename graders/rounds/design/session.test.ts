import { describe, expect, test } from "vitest";
import { type Line, newSession, type } from "../../fixtures/typed-session.ts";

const more = (times: number): Line[] => Array.from({ length: times }, () => [0, "more"]);

describe("the plan", () => {
  test("shrinks proportionally after ten minutes in the first section", async () => {
    const session = newSession();
    await type(session, [...more(3), [10, "/next"]]);
    const rest = session.plan.slice(1).map(({ minutes }) => minutes);
    expect(rest.reduce((sum, minutes) => sum + minutes, 0)).toBe(35);
    expect(Math.min(...rest)).toBeGreaterThanOrEqual(2);
    expect(session.plan[0]?.minutes).toBe(5);
  });

  test("keeps two minutes per section, even if that exceeds the time left", async () => {
    const session = newSession();
    await type(session, [...more(20), [44, "/next"]]);
    expect(session.plan.slice(1).map(({ minutes }) => minutes)).toEqual(Array(7).fill(2));
  });

  test("does not change when the candidate is early", async () => {
    const session = newSession();
    await type(session, [[1, "/next"]]);
    expect(session.plan.map(({ minutes }) => minutes)).toEqual([5, 5, 4, 4, 10, 10, 5, 2]);
  });
});
