import { expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import {
  type Line,
  newSession,
  skipPassedChallenges,
  type,
} from "../../../fixtures/typed-session.ts";

test("a challenge that was left open gets its result once, when a later change fixes it", async () => {
  const sheet = shortenerSheet({ copies: "1" });
  const session = newSession({ level: "mid" }, SHORTENER);
  skipPassedChallenges(session, sheet);
  session.apply({ at: 0, kind: "section", id: "deepDive" });
  const typed = ["pass", "pass", "MySQL: 3 replicas", "pass", "pass", "pass"];
  const lines = typed.map((text): Line => [0, text]);
  const events = await type(session, lines, { sheet });
  expect(events.filter(({ kind }) => kind === "result")).toMatchObject([
    { entry: "machineDies", isSettled: true },
  ]);
});
