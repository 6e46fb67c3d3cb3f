import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { docsPage } from "../../../graders/files/docs-page.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { kataCommands, openAsTold, Tutorial } from "./tutorial.ts";
import { expectText, WhiteboardPage } from "./whiteboard-page.ts";

test(
  "the steps of first-design.md lead to the pass that it promises",
  IN_BROWSER,
  async ({ page }) => {
    const text = new Tutorial(docsPage("guide/first-design.md"));
    const cwd = await openAsTold(page, text.code());
    const board = new WhiteboardPage(page, cwd);
    const press = (words: string) => board.button(text.value(words)).first().click();
    const answer = (name: string) => board.answer(new RegExp(`^${name}`));
    const quickAdd = async (key: string, name: string, data: string) => {
      await page.keyboard.press(key);
      await page.getByLabel("Add a box").fill(name);
      await page.keyboard.press("Enter");
      if (data === "") return;
      await board.field("Data in").fill(data);
      await page.keyboard.press("Enter");
    };

    for (const [estimate = "", , figure = ""] of text.rows()) {
      await board.field(estimate).fill(figure);
      await page.keyboard.press("Enter");
    }
    await press("Then press {}");

    const slash = text.value("press {}");
    for (const [name = "", data = ""] of text.rows()) await quickAdd(slash, name, data);
    await text.picture(page);
    for (const [row = "", columns = ""] of text.rows()) {
      await page.getByRole("button", { name: `table for ${row}` }).click();
      await page.keyboard.insertText(columns);
    }

    await press("Press {}");
    for (const [request = "", click = "", way = ""] of text.rows()) {
      await board.request(request).click();
      await board.trace(click);
      await page.getByRole("dialog").getByRole("button", { name: way }).click();
    }
    const api = text.value("press {}");
    for (const [request = "", operation = ""] of text.rows()) {
      await board.request(request).click();
      await board.button(api).click();
      await board.field("API of").fill(operation);
      await page.keyboard.press("Escape");
    }

    await press("Open {}");
    await press("and then press {}");
    for (const [, choice = ""] of text.rows()) await answer(choice);
    await board.field("Shards").fill(text.value("enter {} shards"));
    await board.field("Replicas").fill(text.value("and {} replicas"));
    await press("press {}");
    await press("Pick {}");
    await expectText(board.cards().first()).toContain("hot key");
    await text.picture(page);
    await press("Press {}");
    await expectText(page.locator(".tray")).toContain("Follow a link");
    await press("and then {}");

    await press("Open {}");
    await board.name(text.value("click {}")).click();
    const [key = "", cache = "", data = ""] = text.values(
      "Press {} to add {}, a cache, with the data {}",
    );
    await quickAdd(key, cache, data);
    await press("Open {}");
    await board.request(text.value("pick {}")).click();
    await board.trace(text.value("Then click {}"));
    await board
      .steps()
      .filter({ hasText: text.value("the step {}") })
      .click();
    await page.keyboard.type(`${text.value("type {}, and press Enter")}\n`);

    await press("Open {}");
    await expectText(board.cards()).toMatch(/Nothing else broke.*You fixed.*did not check/);
    await text.picture(page);
    await press("{} has your score");
    const [points] = /^[\d.]+ of 100/.exec(await page.locator(".review-result").innerText()) ?? [];
    await press("Press {}");
    await page.getByRole("heading", { name: "Answer aloud" }).waitFor();
    await board.choose(text.value("leads to {}"));
    await page.locator(".walk-stages").waitFor();

    const sheet = text.value("saved everything in {}");
    await expect.poll(() => readFileSync(join(cwd, sheet), "utf8")).toContain("loop every 10");
    const [writeBlank = [], grade = []] = kataCommands(text.code());
    expect((await runCli(awkwardFolder(), writeBlank)).stdout).toContain(sheet);
    expect((await runCli(cwd, grade)).stdout).toContain(`passes: ${points}`);
    expect(text.unread()).toEqual([]);
  },
);
