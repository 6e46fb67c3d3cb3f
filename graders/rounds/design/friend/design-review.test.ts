import { expect, test } from "vitest";
import { renderBlank } from "../../../worksheets/render-markdown.ts";
import { createVariant } from "../../../designs/task/variant.ts";
import { BLANK_ROUND, SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import { gradeNow } from "../grade-round.ts";
import { friendSession, reviewDesign } from "./design-review.ts";
import type { GuideStep } from "./guide-step.ts";
import { interviewGuide } from "./interview-guide.ts";
import { ownLines } from "./own-lines.ts";
import { tailorScript } from "./tailor-script.ts";

const session = () => newSession({ role: "friend" }, SHORTENER);
const FRAGILE = shortenerSheet({ copies: "1", isTicked: false });

test("a fault comes before what the sheet leaves open, with what kata computed kept from the question", () => {
  const { findings } = reviewDesign(session(), FRAGILE);
  const [worst] = findings;
  expect(worst?.facts?.[0]).toContain("MySQL");
  expect(worst?.say).not.toContain("MySQL");
  const open = findings.find(({ id }) => id.includes("question.status"));
  expect(open?.say).toMatch(/What does the redirect answer\?$/);
  expect(open?.answer).toContain("302");
  expect(open?.facts).toEqual([expect.stringMatching(/^A right answer: 302/)]);
  for (const { listenFor } of findings) expect(listenFor).not.toEqual([]);
});

test("no question is listed twice, and no twist makes a right estimate wrong", () => {
  const small = FRAGILE.replace("| cache | | 1 | 2 |", "| cache | | 1 | 1 |");
  for (let seed = 0; seed < 6; seed++) {
    const twisted = friendSession(SHORTENER, { ...session().setup, seed }, true);
    const { findings, estimates } = reviewDesign(twisted, small);
    expect(new Set(findings.map(({ say }) => say)).size).toBe(findings.length);
    expect(estimates.map(({ isAboutRight }) => isAboutRight)).toEqual([true, true, true]);
  }
});

test("an empty board raises no question", () => {
  expect(reviewDesign(session(), BLANK_ROUND)).toMatchObject({
    isDrawn: false,
    findings: [],
    choices: [],
  });
});

test("questions about the design take the place of general ones in the deep dive", () => {
  const { steps } = interviewGuide(session());
  const tailored = tailorScript(steps, reviewDesign(session(), FRAGILE));
  const dive = tailored.filter(({ section, isSpare }) => section === "deepDive" && !isSpare);
  expect(dive.map(({ id }) => id.replace(/\..*/s, ""))).toEqual(
    "lead finding why finding why finding".split(" "),
  );
});

test("a follow-up that takes a hashed key for granted is never planned, and is dropped for a design without one", () => {
  const { steps } = interviewGuide(session());
  const isAboutHashes = ({ say }: GuideStep) => say.includes("You truncate a hash");
  expect(steps.find(isAboutHashes)).toMatchObject({ isSpare: true, isConditional: true });
  const tailored = tailorScript(steps, reviewDesign(session(), FRAGILE));
  expect(tailored.filter(isAboutHashes)).toEqual([]);
  expect(tailored.find(({ say }) => say.includes("misses the cache"))?.isConditional).toBe(false);
});

test.each([FRAGILE, shortenerSheet()])("a sheet's own lines are graded like all of it", (sheet) => {
  const short = ownLines(sheet, renderBlank(createVariant(SHORTENER), 3));
  expect(short.length).toBeLessThan(2500);
  expect(gradeNow(session(), short).total).toEqual(gradeNow(session(), sheet).total);
  expect(reviewDesign(session(), short)).toEqual(reviewDesign(session(), sheet));
});
