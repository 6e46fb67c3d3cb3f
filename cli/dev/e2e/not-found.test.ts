import { expect } from "vitest";
import { HAS_CHROMIUM, PATIENTLY, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";

/** Each address, with the section that its page leads on to. */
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

test.runIf(HAS_CHROMIUM)(
  "every address that leads nowhere shows the same page, with a way on",
  async ({ ownPage: page }) => {
    const app = await openApp();
    await app.visit(page, "/");
    const main = page.getByRole("main");
    for (const [address, section] of Object.entries(NOWHERE)) {
      await page.evaluate('location.hash = "/search"');
      await main.getByRole("searchbox").waitFor();
      await page.evaluate(`location.hash = "${address}"`);
      await expect
        .poll(() => main.innerText(), { ...PATIENTLY, message: address })
        .toMatch(new RegExp(`^There is no such page\\n[^]*Go to ${section}\\n`));
    }
    expect(await main.innerText()).toContain("Did you mean twitter?");
  },
);
