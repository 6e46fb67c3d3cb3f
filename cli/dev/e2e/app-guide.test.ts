import { describe, expect } from "vitest";
import { HAS_CHROMIUM, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { WhiteboardPage, expectText } from "./whiteboard-page.ts";

describe.skipIf(!HAS_CHROMIUM)("the guided start in the app", () => {
  test("teaches one gesture at a time, ends at Review, and does not come back", async ({
    ownPage: page,
  }) => {
    const app = await openApp();
    const board = new WhiteboardPage(page);
    const guide = page.getByRole("complementary", { name: "Guide" });
    await app.visit(page, "/designs/url-shortener");
    await board.button("Start drawing").click();
    await expectText(guide).toContain("Pick a box below");
    await board.add("Service");
    await board.add("Database");
    await expectText(guide).toContain("press D to name its data");
    await page.keyboard.type("dlinks\n\n");
    await expectText(guide).toContain("choose Trace requests");
    await board.button("Trace requests").click();
    await board.trace("write links in Database");
    await board.stage("Review").click();
    await board.cards().waitFor();

    await page.getByRole("link", { name: "All designs" }).click();
    await page.getByRole("link", { name: /^Twitter: Design it yourself/ }).click();
    await board.button("Start drawing").click();
    await board.kind("Service").waitFor();
    expect(await guide.count()).toBe(0);
  });
});
