import { expect } from "vitest";
import { HAS_CHROMIUM, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { unreachableControls } from "./unreachable-controls.ts";
import { WhiteboardPage } from "./whiteboard-page.ts";

const SIDEWAYS_SCROLL =
  "document.documentElement.scrollWidth > document.documentElement.clientWidth";

test.runIf(HAS_CHROMIUM).for([200, 400])(
  "at %i percent on a 1366 x 768 screen, every control can be reached",
  { timeout: 120_000 },
  async (percent, { ownPage: page }) => {
    const zoomed = (pixels: number) => Math.floor((100 * pixels) / percent);
    // The browser's own bars take the rest of the height.
    await page.setViewportSize({ width: zoomed(1366), height: zoomed(640) });
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { visit } = await openApp();
    const click = (name: string) => page.getByRole("button", { name }).first().click();
    const check = async (selector: string) => {
      await page.locator(selector).first().waitFor();
      expect.soft(await unreachableControls(page), selector).toEqual([]);
      expect.soft(await page.evaluate(SIDEWAYS_SCROLL), selector).toBe(false);
    };

    await visit(page, "/katas/lru-cache");
    await check(".workbench");
    await visit(page, "/designs/url-shortener/answer/1");
    await check(".walk-board");
    await click("Contents");
    await check("dialog[open]");
    await visit(page, "/designs/twitter");
    await check(".estimate");
    const board = new WhiteboardPage(page);
    await click("Start drawing");
    await board.add("Service");
    await board.add("Database", "Database", "tweets");
    await check(".draw-toolbar");
    await click("Trace requests");
    await board.button("write tweets in Database").press("Enter");
    await check(".step-strip");
    await board.steps().last().click();
    await check(".trace-card");
    await board.stage("Review").click();
    await check(".review-card");
    await board.choose("Mock interview");
    await click("Start the interview");
    await check(".interviewer");
  },
);
