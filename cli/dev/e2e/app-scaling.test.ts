import { describe, expect } from "vitest";
import { HAS_CHROMIUM, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { seriousFaults } from "./serious-faults.ts";

describe.skipIf(!HAS_CHROMIUM)("a scaling round in the app", () => {
  test("shows the service break, and reports an untouched service with no points", async ({
    ownPage: page,
  }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    const app = await openApp();
    await app.visit(page, "/katas/netflix-service");
    await page.getByRole("link", { name: "45-minute round" }).click();
    await press("Start the 45-minute round");
    await page.getByText("passes 0 of 3 acts").waitFor();
    await page.getByText("One job encodes a whole version").waitFor();
    expect(await seriousFaults(page)).toEqual([]);

    await press("Finish");
    await page.getByLabel("a million requests cost").fill("Let the CDN keep segments.");
    await press("End the round");
    await page.getByText("Your last round").waitFor();
    expect(await page.locator(".page").innerText()).toMatch(
      /\b0 of 100 points in[^]*You: Let the CDN keep segments/,
    );
  });
});
