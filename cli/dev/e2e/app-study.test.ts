import type { Page } from "playwright-core";
import { describe, expect } from "vitest";
import { MOVING_FIGURES } from "../../../graders/model/moving-figures.ts";
import { readMilestones } from "../../../graders/records/history/milestones.ts";
import { readReviews } from "../../../graders/study/cards/review-log.ts";
import { readDrillAnswers } from "../../../graders/study/index.ts";
import { Candidate } from "./candidate.ts";
import { IN_BROWSER } from "./chromium.ts";
import { FIGURE_LINES, packOfFigures, TRIES } from "./figures-pack.ts";
import { testWithApp } from "./opened-app.ts";
import { seriousFaults } from "./serious-faults.ts";

const DESKTOP = { width: 1280, height: 600 };
const PHONE = { width: 375, height: 667 };
/** A worker adds each click to its link's row, in step 8. */
const HOT_ROW = "url-shortener/f7fd73";

/** Addresses without a page, each with the section that its "not found" page links to. */
const NOWHERE = {
  "/nowhere": "Today",
  "/designs-old": "Today",
  "/storage": "Today",
  "/lessons/nothing": "Lessons",
  "/katas/nothing": "Code",
  "/scaling/lru-cache": "Code",
  "/designs/nothing/compare": "Design",
  "/designs/nothing/answer/1": "Design",
  "/rounds/nothing": "Design",
  "/rounds/no.such.id": "Design",
  "/drills/flaws/nothing": "Drills",
  "/cards/nothing": "Drills",
  "/group/designs/nothing": "Group",
  "/manual/nothing": "Manual",
  "/designs/twiter": "Design",
};

const user = new Candidate();
const test = testWithApp(user.dir, ["--pack", packOfFigures()]);

function lastScores(count: number) {
  const answers = readDrillAnswers(process, user.dir).slice(-count);
  return answers.map(({ score }) => score);
}

async function expectUsable(page: Page) {
  expect(await seriousFaults(page)).toEqual([]);
  const width = await page.evaluate("document.documentElement.scrollWidth");
  expect(width).toBeLessThanOrEqual(PHONE.width);
}

describe("studying in the app", IN_BROWSER, () => {
  // This comes first, because it needs an empty workspace.
  test("a plan is chosen by keyboard, follows the terminal, and survives a new date", async ({
    app,
    page,
  }) => {
    await page.setViewportSize(DESKTOP);
    await app.visit(page, "/");
    const heading = (name: string) => page.getByRole("heading", { name }).waitFor();
    await page.getByRole("radio", { name: /^I have/ }).press("Space");
    await page.getByRole("status").getByText("12 problems in").waitFor();
    expect(await seriousFaults(page)).toEqual([]);
    await page.getByRole("button", { name: "Start my plan" }).press("Enter");
    await heading("Day 1 of 14");
    await heading("Lesson: The design interview");
    await user.kata("show", "interview");
    await heading("Design Twitter, aloud and at your own pace");
    const toBoard = page.getByRole("link", { name: "Open the board" });
    expect(await toBoard.getAttribute("href")).toBe("#/designs/twitter");
    await page.getByRole("button", { name: "Skip this step" }).press("Enter");
    await heading("Walk through our design of Twitter");
    expect(await seriousFaults(page)).toEqual([]);

    user.passes("lru-cache");
    user.holdsMock("design", "twitter", 0);
    await page.getByRole("link", { name: "See the whole plan" }).press("Enter");
    await heading("Your 14-day plan");
    await page.getByRole("button", { name: "Change your plan" }).press("Enter");
    await page.getByRole("radio", { name: "In 1 week" }).press("Space");
    await page.getByRole("button", { name: "Update my plan" }).press("Enter");
    await heading("Your 7-day plan");

    await page.getByRole("link", { name: "Progress" }).press("Enter");
    await page.getByText(/^1 of \d+ steps of your plan/).waitFor();
    expect(await page.locator(".totals dd").allTextContents()).toEqual([
      "0",
      "0",
      "0",
      "0",
      "1",
      "0",
      "1",
    ]);
    expect(await seriousFaults(page)).toEqual([]);
    await page.getByRole("link", { name: "your katas over time" }).press("Enter");
    await page.getByRole("img", { name: "lru-cache: points" }).waitFor();
  });

  test("on a phone: find a section, finish its lesson, and practice its cards", async ({
    app,
    page,
  }) => {
    await page.setViewportSize(PHONE);
    await app.visit(page, "/lessons");
    await page.getByRole("button", { name: "More" }).click();
    await page.getByRole("link", { name: "Search", exact: true }).click();
    await page.getByRole("searchbox").fill("stale refull");
    const result = page.getByRole("link", { name: /^Caching The stale refill/ });
    await result.waitFor();
    await expectUsable(page);
    await result.click();
    await page.locator("#the-stale-refill:focus").waitFor();
    await page.goBack();
    await result.click();
    const asked = page.getByRole("group", { name: /What hit rate do you need/ });
    const compare = asked.getByRole("button", { name: "Compare with ours" });
    expect(await compare.isDisabled()).toBe(true);
    await asked.getByRole("textbox").fill("97%");
    expect(await asked.innerText()).not.toContain("98%");
    await compare.click();
    await expect.poll(() => asked.innerText()).toMatch(/97%[^]*you need 98%/);
    await page.getByRole("button", { name: "Mark as read" }).last().click();
    await page.getByText("You have read this lesson.").waitFor();
    expect(readMilestones(app.cwd)).toContain("read caching");
    await expectUsable(page);

    await page.getByRole("link", { name: "Cards on this lesson" }).click();
    await page.getByText("Show the answer").waitFor();
    await page.keyboard.press("Space");
    await page.getByText("Trade-off:").waitFor();
    await expectUsable(page);
    await page.keyboard.press("3");
    await page.getByText("Card 2 of 5").waitFor();
    const question = await page.locator(".card-session h2").innerText();
    await page.getByRole("button", { name: "Show the answer" }).click();
    await page.getByRole("button", { name: "I did not know it" }).click();
    await page.getByRole("button", { name: "Undo “again”" }).press("u");
    await page.getByText(question).waitFor();
    expect(readReviews(app.cwd)).toMatchObject([{ rating: "good" }]);
    await page.getByRole("button", { name: "Practice ahead" }).click();
    await page.getByText("You are practicing ahead of").waitFor();
  });

  test("on a phone: from the glossary to a section of the manual, and from an old address to its new one", async ({
    app,
    page,
  }) => {
    await page.setViewportSize(PHONE);
    await app.visit(page, "/manual");
    await page.getByRole("link", { name: "glossary" }).click();
    await page.getByRole("link", { name: "your code's time" }).click();
    await page.locator("#budgets:focus").waitFor();
    await expectUsable(page);

    await page.evaluate("location.hash = '#/manual/reference/mcp:tools'");
    await page.locator("#tools:focus").waitFor();
  });

  test("on a phone, by keyboard: a follow-up and an estimate", async ({ app, page }) => {
    await page.setViewportSize(PHONE);
    await app.visit(page, "/drills/aloud/uber");
    await page.getByRole("button", { name: "Show it anyway" }).click();
    await page.getByRole("timer").waitFor();
    await page.keyboard.press("Space");
    await page.getByText("A strong answer").waitFor();
    await page.keyboard.press("2");
    await expectUsable(page);
    await page.keyboard.press("Enter");
    await page.getByText("Drill 2 of 5").waitFor();

    await page.getByRole("link", { name: "All drills" }).click();
    await page.getByRole("link", { name: /^Estimates/ }).click();
    await page.getByRole("textbox").fill("1");
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "Next drill" }).waitFor();
    await expectUsable(page);
    await page.reload();
    await page.getByText("Drill 2 of 5").waitFor();
    expect(lastScores(2)).toEqual([0.5, 0]);

    await app.visit(page, "/drills/item/estimate/assume-row-size");
    await page.getByPlaceholder("Your assumption").fill("1 KB");
    await page.getByPlaceholder("Your estimate").fill("1 MB");
    await page.keyboard.press("Enter");
    await page.getByText("Your assumption of 1 KB is reasonable.").waitFor();
  });

  test("picking a flawed step brings the second question into view", async ({ app, page }) => {
    await page.setViewportSize(DESKTOP);
    await app.visit(page, `/drills/item/flaw/${HOT_ROW}`);
    await page.getByRole("radio").first().click();
    const check = page.getByRole("button", { name: "Check my answer" });
    await expect.poll(async () => (await check.boundingBox())?.y).toBeLessThan(560);
    expect((await page.getByText("What goes wrong?").boundingBox())?.y).toBeGreaterThan(0);
  });

  test("every address that leads nowhere shows the same page, with a way on", async ({
    app,
    page,
  }) => {
    const main = page.getByRole("main");
    for (const [address, section] of Object.entries(NOWHERE)) {
      await app.visit(page, "/search");
      await main.getByRole("searchbox").waitFor();
      await app.visit(page, address);
      await expect
        .poll(() => main.innerText(), { message: address })
        .toMatch(new RegExp(`^There is no such page\\n[^]*Go to ${section}\\n`));
    }
    expect(await main.innerText()).toContain("Did you mean twitter?");
  });

  test("on a phone: a flawed step is picked in the picture, and the rest is done by keyboard", async ({
    app,
    page,
  }) => {
    await page.setViewportSize(PHONE);
    await app.visit(page, `/drills/item/flaw/${HOT_ROW}`);
    await page.locator(".flaw-picture .hop", { hasText: "8" }).click();
    expect(await page.getByRole("radio", { name: /adds 1/ }).isChecked()).toBe(true);
    await page.getByRole("radio", { name: /more writes to one row/ }).focus();
    await page.keyboard.press("Space");
    await expectUsable(page);
    await page.keyboard.press("Enter");
    await page.getByText("Correct: you found the flaw.").waitFor();
    await page.getByText("Your answer is saved.").waitFor();
    await expectUsable(page);
    expect(lastScores(1)).toEqual([1]);
    await page.getByRole("link", { name: "Lesson: Counts, top lists and suggestions" }).click();
    await page.getByRole("heading", { name: "Counts, top lists and suggestions" }).waitFor();
  });

  test("a scaling round shows the service break, and reports an untouched service with no points", async ({
    app,
    page,
  }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    await page.setViewportSize(DESKTOP);
    await app.visit(page, "/katas/netflix-service");
    await page.getByRole("link", { name: "45-minute mock interview" }).click();
    await press("Start the 45-minute interview");
    await page.getByText("passes 0 of 3 load tests").waitFor();
    await page.getByText("One job encodes a whole version").waitFor();
    expect(await seriousFaults(page)).toEqual([]);

    await page.getByRole("tab", { name: "Task" }).click();
    await page.getByRole("link", { name: "shared rules" }).click();
    await page.getByRole("heading", { name: "What the starting code uses" }).waitFor();
    await page.getByRole("tab", { name: "Hints" }).click();
    await press("Show a hint");
    await page.getByText("Hint 1 of 3 on feature-film").waitFor();

    await press("Finish");
    await page.getByLabel("a million requests cost").fill("Let the CDN keep segments.");
    await page.getByText("Compare with our answer").first().click();
    await page.getByText("All 1,000 viewers read the title's row").waitFor();
    expect(await page.getByRole("button", { name: "Keep working" }).count()).toBe(0);
    await press("End the interview");
    await page.getByText("Your last interview").waitFor();
    expect(await page.locator(".page").innerText()).toMatch(
      /\b0 of 100 points in.*with 1 hint[^]*You: Let the CDN keep segments/,
    );
  });

  test("a pack's lesson shows every figure, on a phone and by keyboard", async ({ app, page }) => {
    await page.setViewportSize(PHONE);
    await app.visit(page, "/lessons/acme:all");
    const figures = page.locator("figure");
    await figures.nth(FIGURE_LINES.length - 1).waitFor();

    for (const [index, name] of MOVING_FIGURES.entries()) {
      const [control, key, expected] = TRIES[name];
      const result = () => figures.nth(index).locator("output").innerText();
      expect(await result(), name).not.toMatch(expected);
      await figures.nth(index).locator(control).press(key);
      await expect.poll(result).toMatch(expected);
      expect(await page.evaluate("document.getAnimations().length"), name).toBe(0);
    }

    const map = figures.nth(FIGURE_LINES.indexOf("map-cells problem"));
    const beforeMoving = await map.locator("output").innerText();
    await map.locator("svg").press("ArrowLeft");
    expect(await map.locator("output").innerText()).not.toBe(beforeMoving);
    for (let index = MOVING_FIGURES.length; index < FIGURE_LINES.length; index += 1)
      expect(await figures.nth(index).locator("a, fieldset").count(), FIGURE_LINES[index]).toBe(0);

    await expectUsable(page);

    await page.emulateMedia({ reducedMotion: "no-preference" });
    const gpu = figures.nth(FIGURE_LINES.indexOf("gpu-batching"));
    await gpu.getByText("Play").press("Enter");
    await gpu.getByText(/^\d\d of 109$/).waitFor();
    await gpu.getByText("Build this yourself").click();
    await page.waitForURL(/katas\/llm-scheduler/);
  });
});
