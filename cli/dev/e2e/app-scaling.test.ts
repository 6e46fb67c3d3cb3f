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
    await press("End the round");
    await page.getByText("Your last round").waitFor();
    expect(await page.locator(".page").innerText()).toMatch(
      /\b0 of 100 points in.*with 1 hint[^]*You: Let the CDN keep segments/,
    );
  });
});
