import { expect, test } from "vitest";
import { BLANK_ROUND, SHORTENER, shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import { startSession } from "../../../graders/rounds/index.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";
import { reviewRequest } from "./review-request.ts";

const system = SHORTENER.slug;

test("a request has the task, the design, kata's figures and its gaps, and fits into a chat", async () => {
  const text = await testWorkspace().designs.reviewRequest({ system, sheet: shortenerSheet() });
  for (const part of [SHORTENER.prompt, "New links: 100M/month", "Web->>Redis: read links"])
    expect(text).toContain(part);
  expect(text).toMatch(/### Boxes at peak[^#]*MySQL[^]*## What kata did not check\n\n- .*\n- /);
  expect(text.length).toBeLessThan(14_000);
});

test("a wrong estimate is named as wrong, without the right figure", () => {
  const text = reviewRequest(SHORTENER, shortenerSheet().replace("6 TB", "900 TB"));
  expect(text).toMatch(/Storage for all links: .*900 TB.*high/);
  expect(text).not.toMatch(/\b6 TB/);
});

test.each([
  ["blank", BLANK_ROUND],
  ["failing", shortenerSheet({ copies: "1", isTicked: false, hasEstimates: false })],
  ["passing", shortenerSheet()],
])("the request for a %s sheet has none of our answers", (_, sheet) => {
  const text = reviewRequest(SHORTENER, sheet);
  const ours = [
    ...SHORTENER.decisions.flatMap(({ choice, because }) => [`${choice}, because`, because]),
    ...SHORTENER.sections.flatMap(({ followUps }) => followUps.flatMap((it) => it.answer ?? [])),
    ...SHORTENER.pitfalls,
  ];
  expect(ours.filter((answer) => text.includes(answer))).toEqual([]);
  expect(text).not.toMatch(/\bexpected\b|\bour (answer|design)/i);
});

test("a round brings what was said, but no worked answer and no hint", () => {
  const setup = { minutes: 45, level: "staff", role: "solo", seed: 1, overrides: {} } as const;
  const session = startSession(SHORTENER, setup);
  const followUp = { ask: "Why a cache?", listenFor: ["OURS"], answer: "OURS" };
  session.apply({ at: 1, kind: "follow-up", ...followUp });
  session.apply({ at: 2, kind: "hint", text: "OURS" });
  session.apply({ at: 3, kind: "note", text: "Few links\nget most clicks." });
  const text = reviewRequest(SHORTENER, shortenerSheet(), session);
  expect(text).toContain(
    "- Interviewer: Why a cache?\n- (The candidate took a hint.)\n- Candidate: Few links get most clicks.",
  );
  expect(text).toContain("I aim at staff.");
  expect(text).not.toContain("OURS");
});
