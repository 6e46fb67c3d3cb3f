import { expect, test } from "vitest";
import { debriefFor } from "../../../fixtures/logged-round.ts";
import { TICKETS } from "../../../fixtures/ticket-design.ts";
import { RIGHT_HOLD, UNSTATED_HOLD, WRONG_HOLD } from "../../../fixtures/ticket-interview.ts";
import { type Line, MINUTE, newSession, type } from "../../../fixtures/typed-session.ts";
import { challengeSteps } from "../friend/challenge-steps.ts";
import { posedChallenges } from "../posed-challenges.ts";
import { nextDiscussion } from "../probes/why/next-discussion.ts";
import { ownDesign } from "../own-design.ts";
import { scoreRound } from "../report/score-round.ts";
import { isSessionEvent } from "../session-log.ts";
import type { Session } from "../session.ts";
import { viewSheet } from "../sheet-view.ts";
import { openEntry } from "./open-entry.ts";
import { runInQuestion } from "./run-in-question.ts";

const { system } = TICKETS;

/** A deep dive that begins with "Two fans want the same seat". Lines without a minute are typed at once. */
async function deepDive(...lines: (Line | string)[]): Promise<Session> {
  const session = newSession({ level: "mid" }, system);
  session.apply({ at: 0, kind: "section", id: "deepDive" });
  const timed = lines.map((line): Line => (typeof line === "string" ? [0, line] : line));
  await type(session, timed, { sheet: UNSTATED_HOLD });
  return session;
}

function sheetOf({ snapshots }: Session): string {
  return snapshots.get("seen") ?? "";
}

function lastRemark({ events }: Session): string | undefined {
  return events.findLast((it) => it.kind === "remark")?.text;
}

/** The state of `sameSeat` in the first design and in the final design. */
function statesOf(session: Session): unknown[] {
  const { first, final } = scoreRound(session, sheetOf(session));
  return [first, final].map((it) => it?.design.challenges[0]?.state);
}

test("asks for the statement with the request's inputs, and names no column or condition", async () => {
  const { open } = await deepDive();
  expect(open?.probe.entry).toBe("sameSeat");
  expect(open?.probe.ask).toMatch(/Write its statement.*You have `:eventId`, `:seatId`/);
  expect(open?.probe.ask).not.toMatch(/status|heldUntil|free/);
});

test("a question about an unknown name quotes the request's label once", async () => {
  const session = await deepDive(RIGHT_HOLD.replace("= :eventId", "= :show"));
  expect(lastRemark(session)).toContain("What is `:show`? “Hold seats” is given `:eventId`");
});

test("a friend's script asks for the statement only where kata runs it", () => {
  const asking = challengeSteps(system).filter(({ say }) =>
    /Write the statement.*:seatId/.test(say),
  );
  expect(asking.map(({ entry }) => entry)).toEqual(["sameSeat", "holdEnds"]);
});

test.each([
  ["SQL", RIGHT_HOLD],
  ["SQL that ends in a placeholder", "UPDATE seats SET status = 'held' WHERE seatID = ?"],
  ["a plain verb", "update seats set status to held where seatID = :seatId only if status is free"],
])("%s replaces the step", async (_, statement) => {
  const sheet = sheetOf(await deepDive(statement));
  expect(sheet).toContain(`Booking service->>Booking DB: ${statement}\n`);
  expect(sheet).not.toContain("is unchanged");
});

test.each([
  [[RIGHT_HOLD, "'free'"], "passed"],
  [[RIGHT_HOLD, "free"], "passed"],
  [[RIGHT_HOLD, "a"], "passed"],
  [[RIGHT_HOLD, "hmm", "status = 'free'"], "passed"],
  [[RIGHT_HOLD, "'sold'", "start: seats(status = 'free')"], "passed"],
  [[RIGHT_HOLD, "start: seats(status = 'free')"], "passed"],
  [[RIGHT_HOLD.replace("= :holdId", "= :mine"), "hint", "holdId", "hint", "1"], "passed"],
  [[WRONG_HOLD, "1", `3: ${RIGHT_HOLD}`], "failed"],
  [["hint", RIGHT_HOLD, "1"], "needs-answer"],
])("answer %#: the first design has the state of the first statement", async (lines, state) => {
  const session = await deepDive(...lines, "ready");
  expect(statesOf(session)).toEqual([state, "passed"]);
  expect(session.hints).toBe(Number(lines[0] === "hint"));
});

test("a statement keeps the other operations of its step, and its timeout", async () => {
  const sheet = UNSTATED_HOLD.replace("is unchanged", "$&, with a timeout of 2s + read venues");
  expect(sheetOf(await deepDive([0, { sheet }], RIGHT_HOLD))).toContain(
    `Booking DB: ${RIGHT_HOLD}, with a timeout of 2s + read venues\n`,
  );
});

test("a statement that is given before its challenge comes up counts toward the first design", async () => {
  const [sell = ""] = /update seats set status = 'sold'.*/.exec(UNSTATED_HOLD) ?? [];
  const session = newSession({ level: "mid" }, system);
  session.apply({ at: 0, kind: "section", id: "deepDive" });
  const sheet = UNSTATED_HOLD.replace(sell, "write seats only if a condition holds");
  const lines = [RIGHT_HOLD, "1", `buy 5: ${sell}`].map((line): Line => [0, line]);
  await type(session, lines, { sheet });
  expect(session.open?.probe.entry).toBe("sameSeat");
  expect(scoreRound(session, sheetOf(session)).first?.design.challenges[1]?.state).toBe("passed");
});

test("a provider's action can be typed, and its step keeps its idempotency key", async () => {
  const sheet = UNSTATED_HOLD.replace("Provider: authorize", "Provider: call");
  const session = await deepDive([0, { sheet }], RIGHT_HOLD, "1", "ready", "authorize");
  expect(sheetOf(session)).toContain("Booking service->>Provider: authorize [key=row, timeout=2s]");
  expect(sheetOf(session)).not.toContain("Provider: call");
});

test("a wrong statement is reported as a failure, with its run", async () => {
  const session = await deepDive(WRONG_HOLD, "1");
  expect(lastRemark(session)).toMatch(/Both get it.*What would you change\?/s);
  expect(runInQuestion(openEntry(session, viewSheet(sheetOf(session)))!)).toMatchObject({
    got: "Both get it",
  });
});

test("the clock stops for a starting row, and the challenge waits", async () => {
  const session = await deepDive([1, RIGHT_HOLD], [31, "1"], [31.5, "time"]);
  expect(session.events.filter(({ kind }) => kind === "setup-question")).toMatchObject([
    { at: MINUTE, isOpen: true },
    { at: MINUTE, isOpen: false },
  ]);
  expect(session.at).toBe(1.5 * MINUTE);
  expect(session.open?.probe.entry).toBe("sameSeat");
  expect(posedChallenges(session)).toEqual([{ id: "sameSeat", wasHelped: false }]);
  expect(session.events.every((it) => isSessionEvent(it))).toBe(true);
});

test("no later question asks for the statement again", async () => {
  const session = await deepDive(RIGHT_HOLD, "1", "ready");
  const design = ownDesign(session, { text: sheetOf(session) })!;
  const later = [1, 2, 3].flatMap(() => {
    const events = nextDiscussion(session, design);
    for (const event of events) session.apply({ ...event, at: 0 });
    return events;
  });
  expect(later).not.toEqual([]);
  expect(JSON.stringify(later)).not.toContain("Write the statement");
});

test.each(["solo", "friend"] as const)(
  "%s: an open test that nobody asked about costs nothing",
  async (role) => {
    const stated = sheetOf(await deepDive(RIGHT_HOLD, "1"));
    const [open, passed] = [UNSTATED_HOLD, stated].map((sheet) =>
      debriefFor(newSession({ role, level: "staff" }, system), sheet),
    );
    expect(open?.design).toEqual(passed?.design);
    expect(open?.verdict).toMatchObject({ isMet: true, countsForPromotion: true });
    expect(open?.challenges?.slice(0, 2).map(({ state }) => state)).toEqual([
      "not-tested",
      "not-tested",
    ]);
    expect(open?.workOn).toEqual([]);
  },
);

test("a statement that was asked for and not given fails the design", async () => {
  const session = await deepDive("pass");
  const { challenges, verdict } = debriefFor(session, UNSTATED_HOLD);
  expect(challenges?.[0]).toMatchObject({ state: "failed", isOpen: true });
  expect(verdict?.isMet).toBe(false);
});

test("a failing run counts even if nobody asked about it", async () => {
  const sheet = sheetOf(await deepDive(WRONG_HOLD, "1"));
  expect(debriefFor(newSession({ role: "friend" }, system), sheet).verdict?.isMet).toBe(false);
});
