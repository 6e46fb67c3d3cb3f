import { expect } from "vitest";
import { HAS_CHROMIUM, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { TRANSLATORS } from "./translators.ts";
import { expectText, WhiteboardPage } from "./whiteboard-page.ts";

test.runIf(HAS_CHROMIUM).for(Object.entries(TRANSLATORS))(
  "the app keeps working under a translator that %s",
  async ([, translator], { ownPage: page }) => {
    const click = (name: string) => page.getByRole("button", { name }).first().click();
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { visit } = await openApp();
    await page.addInitScript(translator);
    await visit(page, "/designs/twitter");
    const board = new WhiteboardPage(page);
    const prompt = page.locator(".dock-prompt");
    await click("Start drawing");
    for (const [kind, typed] of Object.entries({ Service: "\n", Database: "\ntweets\n\n" })) {
      await click(kind);
      await page.keyboard.type(typed);
    }

    await click("Trace requests");
    await expectText(prompt).toMatch(/^CLICK WHAT THIS REQUEST READS/);
    await board.trace("write tweets in Database");
    await expectText(prompt).toMatch(/^KATA INFERRED WHAT IS DASHED/);
    await expectText(board.steps().last()).toBe("STEP 1 Service → Database write tweets");
    await click("Undo");
    await expectText(prompt).toMatch(/^CLICK WHAT THIS REQUEST READS/);
    await click("Redo");
    await click("Review");
    const title = board.cards().getByRole("heading");
    await expectText(title).toMatch(/^[^a-z]+$/);
    const question = await title.textContent();
    await click("Later");
    await expectText(title).not.toBe(question);

    await page.locator(".more-menu > button").click();
    await page.getByRole("link", { name: "Mock interview" }).click();
    await click("Start the interview");
    const clock = page.getByRole("timer");
    await expectText(clock).toContain("OF 45:00");
    await expectText(clock).not.toBe(await clock.textContent());
    expect(await clock.textContent()).toMatch(/^\D+[\d:]+ LEFT ?[\d:]+ OF 45:00$/i);
  },
);
