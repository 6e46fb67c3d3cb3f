import { expect, test } from "vitest";
import { sheetWith } from "../../../fixtures/played-round.ts";
import { BLANK_ROUND, SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import { ownDesign } from "../own-design.ts";
import { scoreRound } from "./score-round.ts";
import type { Level, SessionEvent, UntimedEvent, WeakestPick } from "../session-event.ts";
import { weakestProbe } from "../weakest/weakest-probe.ts";
import { weakestResult } from "./weakest-result.ts";

function probeFor(level: Level, text: string, ...events: UntimedEvent[]) {
  const session = newSession({ level }, SHORTENER);
  for (const event of events) session.apply({ at: 0, ...event } as SessionEvent);
  return weakestProbe(session, ownDesign(session, { text })!);
}

function resultOf(sheet: string, pick: WeakestPick) {
  const session = newSession({}, SHORTENER);
  session.apply({ at: 0, kind: "weakest", ...pick });
  return weakestResult(session, scoreRound(session, sheet))!;
}

test("only senior and staff candidates pick, from a drawn design, before a failure is named", () => {
  const sheet = shortenerSheet();
  expect(probeFor("staff", sheet)?.choices).toEqual(["Web", "Redis", "MySQL", "Kafka", "Counter"]);
  expect(probeFor("mid", sheet)).toBeUndefined();
  expect(probeFor("senior", BLANK_ROUND)).toBeUndefined();
  expect(probeFor("senior", sheet, { kind: "snapshot", of: "first", text: sheet })).toBeUndefined();
});

test("a box is right if it fails, and otherwise the report names the box that does", () => {
  const sheet = shortenerSheet({ copies: "1" });
  expect(resultOf(sheet, { box: "MySQL" }).state).toBe("right");
  expect(resultOf(sheet, { box: "Kafka" })).toMatchObject({
    state: "missed",
    text: expect.stringContaining("It found this at MySQL"),
  });
  expect(resultOf(shortenerSheet(), { box: "MySQL" }).state).toBe("no-failure");
});

test("a step is right only in the request that fails", () => {
  const sheet = sheetWith(SHORTENER, "wrong-designs/check-then-write.md");
  const session = newSession({}, SHORTENER);
  const items = ownDesign(session, { text: sheet })!.agenda.flatMap((it) => it.items);
  const { from, to } = items.find(({ kind }) => kind === "failure")!.place.arrow!;
  const stateIn = (request: string) =>
    resultOf(sheet, { box: to, step: { request, from, text: "" } }).state;
  expect([stateIn("shorten"), stateIn("redirect")]).toEqual(["right", "missed"]);
});

test.each([
  [
    "a box of unknown kind",
    "Web->>MySQL: read clicks",
    "Web->>Nightly: go\nNightly->>MySQL: read clicks",
  ],
  ["an open challenge", ", expired=compared", ""],
])("with %s, the pick is neither wrong nor free of failures", (_, old, now) => {
  expect(resultOf(shortenerSheet().replace(old, now), { box: "Kafka" })).toEqual({
    state: "untested",
    text: expect.stringContaining("cannot say whether that box fails"),
  });
});
