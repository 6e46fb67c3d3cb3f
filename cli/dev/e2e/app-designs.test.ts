import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { describe, expect } from "vitest";
import { shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import { IN_BROWSER } from "./chromium.ts";
import { testWithApp } from "./opened-app.ts";
import { runCli } from "./run-cli.ts";
import { seriousFaults } from "./serious-faults.ts";
import { WhiteboardPage } from "./whiteboard-page.ts";

const add = (page: Page, kind: string) => new WhiteboardPage(page).add(kind);
const startDrawing = (page: Page) => new WhiteboardPage(page).stage("Draw").click();
const box = (page: Page, name: string) => page.locator(".react-flow__node", { hasText: name });

const test = testWithApp();

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function paste(page: Page, label: string, text: string): Promise<void> {
  await page.getByLabel(label).fill(text);
  await press(page, "Open");
}

describe("designs in the app", IN_BROWSER, () => {
  // This comes first, because it needs an empty workspace.
  test("two tabs and an editor share one file, and a killed server loses no edit", async ({
    app,
    page,
  }) => {
    const { cwd } = app;
    const file = join(cwd, "worksheets/twitter.md");
    const sheet = () => readFileSync(file, "utf8");
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await app.visit(page, "/designs");
    await page.getByRole("link", { name: /^Twitter: Design it yourself/ }).click();
    await startDrawing(page);
    expect(page.url()).not.toContain("key");
    expect(readdirSync(cwd)).toEqual([]);
    await add(page, "Cache");
    await expect.poll(sheet).toContain("| Cache ");
    writeFileSync(file, sheet().replace("| Cache ", "| Redis "));
    await box(page, "Redis").waitFor();
    await page.emulateMedia({ reducedMotion: "reduce" });

    // Both the page and an editor change the worksheet while the server is down.
    await app.cli.signal("SIGKILL");
    await add(page, "Worker");
    await page.getByText("kata is no longer running").waitFor();
    writeFileSync(file, sheet().replace("| Redis ", "| Memcached "));
    await app.restart();
    const other = await page.context().newPage();
    await app.visit(other, "/designs");
    await page.getByRole("button", { name: "The one on this page" }).click();
    await expect.poll(sheet).toMatch(/Redis[^]*\| Worker /);
    const copies = join(cwd, ".kata/other-versions/worksheets");
    expect(readFileSync(join(copies, readdirSync(copies)[0]!), "utf8")).toContain("| Memcached ");

    await app.visit(other, "/designs/twitter");
    await startDrawing(other);
    await add(other, "Queue");
    await box(page, "Queue").waitFor();

    // The tab with the edit closes before the server is back, so another tab saves the edit.
    await app.cli.signal("SIGKILL");
    await new WhiteboardPage(other).add("Service", "Ranker");
    await other.getByText("kata is no longer running").waitFor();
    await other.close();
    await app.restart();
    const fresh = await page.context().newPage();
    await app.visit(fresh, "/designs/twitter");
    await box(page, "Ranker").waitFor();
    expect(sheet()).toContain("| Ranker ");
    await fresh.close();

    const drawn = sheet();
    writeFileSync(file, drawn.replace("system: twitter", "system: uber"));
    await page.getByText("It is a design of uber").waitFor();
    writeFileSync(file, drawn);
    await page.goBack();
    await page.getByRole("heading", { name: /^Twitter.*In progress/ }).waitFor();
    expect(await seriousFaults(page)).toEqual([]);
  });

  test("a round survives a stopped server and a reload, and goes into the history by itself", async ({
    app,
    page,
  }) => {
    const { cwd } = app;
    await app.visit(page, "/designs/url-shortener/round");
    await page.getByRole("button", { name: "Start the interview" }).click();
    const click = (name: string | RegExp) =>
      page.getByRole("button", { name, exact: true }).click();
    await click("Note");
    await page.getByLabel("Your note").fill("<b>Reads dominate</b>");
    await page.keyboard.press("Enter");
    await click("Draw");
    await add(page, "Cache");

    expect(await app.cli.signal("SIGINT")).toBe(0);
    await page.getByLabel("Your question").fill("reads per write");
    await click(/“Reads per write”/);
    await click("Agree on the scope");
    await page.getByLabel("New links per second").fill("41/s");
    await click("Answer");
    await page.getByText("That is about right.").waitFor();
    const round = new URL(page.url()).hash.slice(1);
    page.once("dialog", (dialog) => void dialog.accept());
    await page.goto("about:blank");
    await app.restart();
    await app.visit(page, round);
    await page.getByText("Reads per write: 100.").waitFor();
    const stored = (file: string) => () =>
      readFileSync(join(cwd, "mocks", basename(round), file), "utf8");
    await expect.poll(stored("session.jsonl")).toContain("41/s");
    await expect.poll(stored("worksheet.md")).toContain("41/s");
    await click("Conversation");
    await page.getByText("<b>Reads dominate</b>").waitFor();
    await click("Conversation");
    await click("Draw");
    await box(page, "Cache").waitFor();

    const end = page.getByRole("button", { name: "End", exact: true });
    const question = page.getByRole("alertdialog", { name: "End the interview?" });
    const focused = () => page.locator(":focus").innerText();
    await end.dblclick();
    await question.waitFor();
    expect(await focused()).toBe("Cancel");
    expect(await seriousFaults(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await question.waitFor({ state: "detached" });
    expect(await focused()).toBe("End");
    await end.click();
    // Uses an observer, because the notice may be gone before a locator looks for it.
    await page.evaluate(`new MutationObserver(() => {
      window.sawNotice ||= document.body.textContent.includes("Writing your report");
    }).observe(document.body, { childList: true, subtree: true })`);
    await question.getByRole("button", { name: "End the interview" }).click();
    await page.getByText("does not count as done").waitFor();
    expect(await page.evaluate("window.sawNotice")).toBe(true);
    expect(await seriousFaults(page)).toEqual([]);
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await click("Copy for an AI review");
    await page.getByText("Copied. Paste it").waitFor();
    expect(await page.evaluate("navigator.clipboard.readText()")).toMatch(
      /writeRps: 41\/s[^]*Candidate: <b>Reads dominate/,
    );
    const { mocks } = JSON.parse((await runCli(cwd, ["history", "--json"])).stdout);
    // The 7 points are for the single estimate that the candidate gave.
    expect(mocks).toMatchObject([{ kata: "url-shortener", format: "design", points: 7 }]);
  });

  test("a friend leads a round from one file on a phone without a network, and their feedback reaches the report", async ({
    app,
    page: candidate,
    newPage,
  }) => {
    const { cwd } = app;
    await app.visit(candidate, "/designs/url-shortener/round/friend");
    await press(candidate, "Invite a friend");
    const download = candidate.waitForEvent("download");
    await press(candidate, "Download the file");
    const file = join(cwd, "sent.html");
    await (await download).saveAs(file);

    const friend = await newPage({ viewport: { width: 390, height: 800 }, offline: true });
    const faults: string[] = [];
    friend.on("pageerror", ({ message }) => faults.push(message));
    friend.on("console", (it) => it.type() === "error" && faults.push(it.text()));
    await friend.goto(pathToFileURL(file).href);
    await press(friend, "Start the interview");
    await press(friend, "Next");
    await friend.getByRole("searchbox").fill("reads per write");
    expect(await friend.locator(".guide-entries li").first().textContent()).toMatch(/ 100$/);

    await press(candidate, "Start my clock");
    await candidate.waitForURL(/#\/rounds\//);
    const round = basename(candidate.url());
    writeFileSync(join(cwd, "mocks", round, "worksheet.md"), shortenerSheet({ copies: "1" }));
    await candidate.locator(".react-flow__node", { hasText: "MySQL" }).waitFor();
    await new WhiteboardPage(candidate).stage("Questions").click();
    await candidate.getByRole("region", { name: "Questions" }).waitFor();
    expect(await candidate.locator(".whiteboard").innerText()).not.toMatch(
      /% load|302, with|the redirect answer/,
    );
    await press(candidate, "Send my design");
    const design = await candidate.getByLabel("Your design, as a message").inputValue();
    await press(candidate, "Close");

    await press(friend, "Their design");
    await paste(friend, "Paste their design here", design.slice(0, -100));
    await friend.getByText("its end is cut off").waitFor();
    await paste(friend, "Paste their design here", design);
    await friend.getByText("Their design has arrived").waitFor();
    await friend
      .locator(".guide-folds details", { hasText: "MySQL" })
      .getByText("failed", { exact: true })
      .first()
      .waitFor();
    await friend.getByLabel("Section").selectOption("Deep dive");
    await friend.reload();
    await friend.locator(".guide-facts").first().waitFor();
    await friend.getByRole("button", { name: "Pause" }).waitFor();
    await friend.getByRole("checkbox").first().check();
    expect(await seriousFaults(friend)).toEqual([]);
    await friend.getByLabel("Section").selectOption("Bottlenecks");
    const announced = await friend.locator(".guide-say").first().innerText();
    await press(candidate, "Apply the twist");
    await candidate
      .getByRole("alertdialog")
      .getByRole("button", { name: "Apply the twist" })
      .click();
    const applied = await candidate.locator(".twist").innerText();
    expect(announced).toContain(/The twist: (.*?\.)/.exec(applied)?.[1]);

    await press(friend, "Feedback");
    await friend.getByLabel(/^3 finds the constraints/).check();
    await friend.getByLabel("What went well?").fill("<b>Clear</b> talk");
    await press(friend, "Send my feedback");
    const feedback = await friend.getByLabel("Your feedback, as a message").inputValue();
    expect(feedback).toContain("Problem exploration: 3 of 4");
    expect(faults).toEqual([]);

    await press(candidate, "End the interview");
    await press(candidate, "See my report");
    await paste(candidate, "Paste your friend's feedback here", feedback);
    await candidate.getByText("<b>Clear</b> talk").waitFor();
    await candidate.getByText("your friend heard 1 of 2 points").waitFor();
    await candidate.getByRole("link", { name: "Progress" }).first().click();
    await candidate.getByText("opinion: Rated at or above the mid bar in 1 of 1 skill.").waitFor();
  });
});
