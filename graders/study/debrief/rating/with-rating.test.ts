import { expect, test } from "vitest";
import { debriefFor, withEvents } from "../../../fixtures/logged-round.ts";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import type { FalseClaim, Level } from "../../../rounds/design/session-event.ts";
import { conversationLevel } from "./conversation-level.ts";
import { skillItems } from "./rating-items.ts";
import { readRating } from "./read-rating.ts";
import { withRating } from "./with-rating.ts";

const SOUND = shortenerSheet();
const CLAIM = { quote: "Pub/Sub keeps the messages", correction: "It drops them." };

/** @param scores a digit for each row of the rubric, from the first on */
function ratedSession(level: Level, scores: string, falseClaims: FalseClaim[] = []) {
  const ratings = SHORTENER.rubric
    .slice(0, scores.length)
    .map(({ id }, at) => ({ row: id, score: Number(scores[at]), reason: `About ${id}.` }));
  return withEvents([{ kind: "opinion", ratings, falseClaims }], newSession({ level }, SHORTENER));
}

test.each([
  ["staff", "444444", [], "staff"],
  ["staff", "444444", [CLAIM], "senior"],
  ["staff", "444444", [{ ...CLAIM, wasRetracted: true }], "staff"],
  ["staff", "323233", [CLAIM, CLAIM], "mid"],
  // The ratings sum to 19. The repeated false claim costs one point, which leaves the 18 that senior needs.
  ["senior", "333334", [CLAIM, { ...CLAIM, correction: "They are lost." }], "senior"],
  ["senior", "333334", [CLAIM, { ...CLAIM, quote: "Kafka orders a whole topic" }], "mid"],
  ["senior", "414444", [], "mid"],
  ["mid", "222232", [CLAIM], "below mid"],
  ["mid", "444444", [], "senior"],
  ["mid", "44444", [], "mid"],
  ["mid", "444", [], undefined],
] as const)("at %s level, the ratings %s with %j are %s", (held, scores, claims, level) => {
  const rating = readRating(ratedSession(held, scores, [...claims]))!;
  expect(conversationLevel(rating, held, 6).level).toBe(level);
});

test.each([
  ["staff", "323333", ["About tradeOffs."]],
  ["senior", "213333", ["About tradeOffs.", "About exploration."]],
  ["mid", "323333", ["About tradeOffs."]],
  ["senior", "333333", []],
] as const)("at %s level, the weakest skills of %s are %j", (held, scores, reasons) => {
  const items = skillItems(readRating(ratedSession(held, scores))!, held, "x");
  expect(items.map(({ text }) => text)).toEqual(reasons);
});

test("the level is the lower of the two, and changes neither the verdict nor the points", () => {
  const session = ratedSession("staff", "323333", [CLAIM]);
  const judged = debriefFor(session, SOUND);
  const debrief = withRating(judged, session);
  expect(debrief.headline).toBe(
    "You met the mid bar, not yet staff, by kata's tests and your assistant's opinion.",
  );
  expect(debrief).toMatchObject({ verdict: { isMet: true }, design: judged.design });
  expect(debrief.workOn).toMatchObject([
    { title: "You said: “Pub/Sub keeps the messages”", text: "Correction: It drops them." },
    { nextStep: "Next step: aim for “weighs two or more options by what each costs here”." },
  ]);
  expect(debrief.practice[0]?.command).toBe("kata practice aloud url-shortener");
  expect(JSON.stringify(debrief)).not.toMatch(/not judge|Nobody/);
});

test("a friend's best ratings do not lift a design that fails", () => {
  const session = newSession({ role: "friend", level: "senior" }, SHORTENER);
  const ratings = SHORTENER.rubric.map(({ id }) => ({ row: id, score: 4, note: "" }));
  const comments = { name: "", wentWell: "", toPractice: "Replicas." };
  const friend = { version: 1 as const, round: session.setup, ratings, answers: [], ...comments };
  const judged = debriefFor(session, shortenerSheet({ copies: "1" }));
  const { reached, workOn } = withRating(judged, session, friend);
  expect(reached).toEqual({ level: "below mid", conversation: "staff", rater: "friend" });
  expect(workOn.map(({ kind }) => kind)).toEqual(["challenge", "practice"]);
});
