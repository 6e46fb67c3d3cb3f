import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import { HAS_CHROMIUM, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { seriousFaults } from "./serious-faults.ts";
import { WhiteboardPage } from "./whiteboard-page.ts";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function paste(page: Page, label: string, text: string): Promise<void> {
  await page.getByLabel(label).fill(text);
  await press(page, "Open");
}

test.skipIf(!HAS_CHROMIUM)(
  "a friend leads a round from one file on a phone without a network, and their feedback reaches the report",
  async ({ ownPage: candidate, browser }) => {
    const { cwd, visit } = await openApp();
    await visit(candidate, "/designs/url-shortener/round/friend");
    await press(candidate, "Invite a friend");
    const download = candidate.waitForEvent("download");
    await press(candidate, "Download the file");
    const file = join(cwd, "sent.html");
    await (await download).saveAs(file);

    const phone = await browser.newContext({
      viewport: { width: 390, height: 800 },
      offline: true,
    });
    onTestFinished(() => phone.close());
    const friend = await phone.newPage();
    const faults: string[] = [];
    friend.on("pageerror", ({ message }) => faults.push(message));
    friend.on("console", (it) => it.type() === "error" && faults.push(it.text()));
    await friend.goto(pathToFileURL(file).href);
    await press(friend, "Start the interview");
    await press(friend, "Next");
    await friend.getByRole("searchbox").fill("reads per write");
    expect(await friend.locator(".guide-entries li").first().textContent()).toMatch(/ 100$/);

    await press(candidate, "Start my clock");
    const [round = ""] = readdirSync(join(cwd, "mocks"));
    writeFileSync(join(cwd, "mocks", round, "worksheet.md"), shortenerSheet({ copies: "1" }));
    await candidate.locator(".react-flow__node", { hasText: "MySQL" }).waitFor();
    await new WhiteboardPage(candidate).stage("Questions").click();
    await press(candidate, "Answers");
    await candidate.getByRole("heading", { name: "Change an answer" }).waitFor();
    expect(await candidate.locator(".whiteboard").innerText()).not.toMatch(
      /% load|302, with|the redirect answer/,
    );
    await press(candidate, "Close");
    await press(candidate, "Send my design");
    const design = await candidate.getByLabel("Your design, as a message").inputValue();
    await press(candidate, "Close");

    await press(friend, "Their design");
    await paste(friend, "Paste their design here", design.slice(0, -100));
    await friend.getByText("its end is cut off").waitFor();
    await paste(friend, "Paste their design here", design);
    await friend.getByText("Their design has arrived").waitFor();
    await friend.getByLabel("Section").selectOption("Deep dive");
    await friend.reload();
    await friend.locator(".guide-facts", { hasText: "MySQL" }).waitFor();
    await friend.getByRole("button", { name: "Pause" }).waitFor();
    await friend.getByLabel("they find the problem themselves").check();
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
    await press(candidate, "Answers");
    await candidate.getByRole("button", { name: /the redirect answer/ }).click();
    await press(candidate, "Show the options");
    await candidate.getByRole("button", { name: /302, with/ }).waitFor();
    await press(candidate, "See my report");
    await paste(candidate, "Paste your friend's feedback here", feedback);
    await candidate.getByText("<b>Clear</b> talk").waitFor();
    await candidate.getByText("your friend heard 1 of 3 points").waitFor();
    await candidate.getByRole("link", { name: "Progress" }).first().click();
    await candidate.getByText("Rated at mid level or above in 1 of 1 skill.").waitFor();
  },
);
