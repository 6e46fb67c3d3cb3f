import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { HAS_CHROMIUM, PATIENTLY, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { seriousFaults } from "./serious-faults.ts";
import { orphans, SOUND, TallyFolder, TOYS } from "./tally-folder.ts";

const IN_TWO_FILES = `import { STEP } from "./step.ts";\n${SOUND.replace("this.count(word) + 1", "this.count(word) + STEP")}`;

test.runIf(HAS_CHROMIUM)(
  "a kata goes from a type error, past a counterexample, to its review",
  async ({ page }) => {
    const folder = new TallyFolder();
    const app = await openApp(folder.dir, undefined, { KATA_ROOT: TOYS });
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    const replaceCode = async (code: string) => {
      await page.keyboard.press("ControlOrMeta+a");
      // Over a selection, Chromium itself adds an inline style, which the policy blocks and reports.
      await page.keyboard.press("Backspace");
      await page.keyboard.insertText(code);
    };
    await app.visit(page, "/katas");
    await page.locator('a[href$="/katas/tally"]').click();
    await button("Start coding").click();
    await page.locator(".cm-focused").waitFor();
    writeFileSync(
      join(folder.dir, "attempts/tally/step.ts"),
      'import { hash32 } from "kata/kit";\nexport const STEP: number = hash32.name;',
    );
    await replaceCode(IN_TWO_FILES);
    await page.keyboard.press("Control+Enter");
    await page.getByRole("tab", { name: "step.ts" }).waitFor();
    await button("step.ts, line 2").click();
    await expect
      .poll(() => page.locator(".cm-focused .cm-lintRange").allInnerTexts(), PATIENTLY)
      .toEqual(["STEP"]);

    await replaceCode("export const STEP = 2;");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Shift+Tab");
    expect(await page.locator(":focus").innerText()).toBe("Grade");
    await button("Grade").dblclick();
    await page.getByText("Fix this first").waitFor();
    await page.reload();
    expect(await page.locator(".check[open]").innerText()).toMatch(/Expected[^]*Got[^]*Rule \d/);
    expect(await seriousFaults(page)).toEqual([]);

    await page.getByRole("tab", { name: "step.ts" }).click();
    await page.getByRole("textbox", { name: "step.ts" }).focus();
    await replaceCode("export const STEP = 1;");
    await button("Grade").click();
    await button("Compare with our solution").click();
    await page.getByText("Your code and ours").waitFor();
    expect(folder.history().filter((line) => line.includes('"verdict"'))).toHaveLength(3);
    await app.cli.stop();
    expect(orphans()).toEqual([]);
  },
);
