import { expect } from "vitest";
import { HAS_CHROMIUM, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { TRANSLATORS } from "./translators.ts";
import { expectText } from "./whiteboard-page.ts";

test.runIf(HAS_CHROMIUM).for(Object.entries(TRANSLATORS))(
  "the app keeps working under a translator that %s",
  async ([, translator], { ownPage: page }) => {
    const click = (name: string) => page.getByRole("button", { name }).first().click();
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { visit } = await openApp();
    await page.addInitScript(translator);
    await visit(page, "/designs/twitter");
    await click("Service");

    await page.locator(".chip").first().click();
    await page.locator("[data-box=Service]").click();
    await expectText(page.locator(".chip").first()).toMatch(/^post .*1 STEP$/);
    await expectText(page.locator(".step")).toBe("1Client → Servicepost");
    expect(await page.locator(".step code").getAttribute("translate")).toBe("no");
    await page.getByLabel("Next arrow from").selectOption({ index: 0 });
    await expectText(page.locator(".box.caller .name")).toBe("Client");
    await click("Done");
    await page.getByRole("slider").press("End");
    await expectText(page.locator(".dial b")).toBe("100× PEAK");
    await click("Undo");
    await expectText(page.locator(".chip").first()).toMatch(/^post +TO DRAW$/);

    await page.getByRole("link", { name: "Mock interview" }).click();
    await click("Start the interview");
    const clock = page.getByRole("timer");
    await expectText(clock).toContain("OF 45:00");
    await expectText(clock).not.toBe(await clock.textContent());
    expect(await clock.textContent()).toMatch(/^\D+[\d:]+ LEFT ?[\d:]+ OF 45:00$/i);
  },
);
