import { expect, test } from "vitest";
import { SHEET } from "../../../graders/fixtures/whole-shortener.ts";
import { appendReview } from "../../../graders/study/cards/review-log.ts";
import { logDrillAnswer } from "../../../graders/study/drills/drill-log.ts";
import { findPage } from "../../terminal/commands/open/find-page.ts";
import { Candidate } from "./candidate.ts";

const OWN = "worksheets/url-shortener.md";

test("the terminal keeps the first grade of the user's own sheet, and of no other file", async () => {
  const user = new Candidate();
  await user.kata("worksheet", "url-shortener");
  user.write("friend.md", SHEET);
  await user.kata("worksheet", "grade", "friend.md");
  expect(await user.json("status")).toMatchObject({ designs: 0, focus: { tomorrow: null } });

  for (const text of [SHEET.replace("mode=insert", "mode=overwrite"), SHEET]) {
    user.write(OWN, text);
    await user.kata("worksheet", "grade", OWN);
  }
  const status = await user.kata("status", "--html", "status.html");
  expect(status).toContain("1 design drawn, 0 katas solved");
  expect(status).toMatch(/^Races +Not enough to say +Fixed in your last design$/m);
  expect(status).toContain("tomorrow's drills will focus on Races.");
  const finding = "can get the same ID";
  expect(user.read("status.html")).toContain(finding);
  const races = await user.kata("status", "--skill", "races");
  expect(races).toContain(finding);
  expect(races).not.toMatch(/weight|%/i);
  expect(await user.json("status", "--skill", "races")).toMatchObject({
    percent: 0,
    evidence: [{ date: user.today, weight: 2, discounts: ["untimed"] }],
  });
  expect(await user.kata("status", "--skill", "race")).toContain("must be one of estimating");
});

test("printing our answer makes a later design count for less", async () => {
  const user = new Candidate();
  await user.kata("worksheet", "url-shortener");
  await user.kata("worksheet", "url-shortener", "--for", "answers", "--out", "-");
  user.minute = 30;
  user.write(OWN, SHEET);
  await user.kata("worksheet", "grade", OWN);
  expect(await user.json("status", "--skill", "races")).toMatchObject({
    evidence: [{ weight: 1, discounts: ["untimed", "answer-seen"] }],
  });
});

function answersDrill(user: Candidate, id: string, title: string) {
  const answer = { kind: "estimate", skill: "estimating", score: 1, rating: "good" } as const;
  logDrillAnswer(user.dir, { ...answer, id, title, seconds: 60, at: user.at(11, 0) });
}

test("the commands under a drill and a card open them", async () => {
  const user = new Candidate();
  answersDrill(user, "storage", "Storage");
  const { cards } = await user.json("practice", "cards", "--chapter", "numbers");
  const [card] = cards as { id: string }[];
  appendReview(user.dir, { card: card!.id, rating: "good", seconds: 9, at: user.at(11, 5) });
  const text = await user.kata("status", "--skill", "estimating");
  const [, page = ""] = /Open: kata open (.*)/.exec(text)!;
  expect(await findPage(user.context(), page)).toBe("/drills/item/estimate/storage");
  await expect(findPage(user.context(), `${page}s`)).rejects.toThrow(page);
  const [, command = ""] = /Open: kata (practice .*)/.exec(text)!;
  expect(await user.json(...command.split(" "))).toHaveProperty("cards");
});

test("stored evidence cannot control the terminal", async () => {
  const user = new Candidate();
  const text = "a\u001B[2Jb";
  answersDrill(user, text, text);
  const trials = [{ id: "x", skill: "estimating", label: text, finding: text, score: 0 }];
  const judged = { kind: "judged", at: user.at(11, 0), system: text, title: text, trials };
  user.write(".kata/first-designs.ndjson", JSON.stringify({ version: 1, ...judged }));
  const shown = await user.kata("status", "--skill", "estimating");
  expect(shown).toContain("Missed: a[2Jb");
  expect(shown).not.toContain("\u001B");
});
