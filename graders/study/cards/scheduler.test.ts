import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ratingChoices } from "./rate-card.ts";

beforeEach(() => void vi.stubEnv("TZ", "America/Los_Angeles"));
afterEach(() => void vi.unstubAllEnvs());

test.each(["2027-03-13T23:30", "2027-11-07T00:30"])(
  "a card that is forgotten at %s, before the clocks change, comes back the next day",
  async (time) => {
    expect(await ratingChoices([], new Date(time))).toContainEqual({ rating: "again", inDays: 1 });
  },
);

test("a night between two reviews counts as a day, whatever their hours", async () => {
  const after = (time: string) =>
    ratingChoices(
      [{ card: "caching/ttl", at: new Date(time), rating: "hard", seconds: 30 }],
      new Date("2027-01-05T09:00"),
    );
  expect(await after("2027-01-04T20:00")).toEqual(await after("2027-01-04T09:00"));
});
