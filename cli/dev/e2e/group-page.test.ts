import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect } from "vitest";
import { answerSheet } from "../../../graders/fixtures/answer-sheet.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { copyOfSite, visitSite, withoutOfflineCopy } from "./exported-site.ts";
import { openApp } from "./opened-app.ts";
import { awkwardFolder } from "./run-cli.ts";
import { seriousFaults } from "./serious-faults.ts";
import { SOUND, TallyFolder } from "./tally-folder.ts";

const SHEET = "worksheets/url-shortener.md";
const WRONG = SOUND.replace("this.count(word) + 1", "this.count(word) * 2 + 1");
const HOSTILE_NAME = "<img src=x onerror=alert(1)>";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });

async function rowsOf(page: Page, ranking: string): Promise<string[]> {
  const rows = page.getByRole("region", { name: `Ranking of the ${ranking}` }).locator("tbody tr");
  return (await rows.allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim());
}

async function downloadOf(page: Page, name: string, file: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  await download.saveAs(file);
  return download.suggestedFilename();
}

/** Drops a file on the page, as a file manager would. */
async function drop(page: Page, name: string, bytes: Buffer): Promise<void> {
  await page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array([${bytes.join()}])], ${JSON.stringify(name)}));
    document.querySelector("h1").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }`);
}

describe("the Group page", IN_BROWSER, () => {
  test("a member on the site and one in the app see each other, and the app verifies", async ({
    ownPage: page,
    newPage,
  }) => {
    const ada = TallyFolder.withoutBudgets();
    const env = { KATA_ROOT: ada.root, XDG_STATE_HOME: awkwardFolder() };
    const [mail, downloads] = [awkwardFolder(), awkwardFolder()];
    ada.attempt(WRONG);
    await ada.kata(["grade", "tally"]);
    mkdirSync(join(ada.dir, "worksheets"));
    writeFileSync(
      join(ada.dir, SHEET),
      answerSheet().replace("| service | 25 |", "| service | 40 |"),
    );
    await ada.kata(["group", "share", "--as", HOSTILE_NAME, "--to", mail, "--with-designs"]);
    const adasFile = join(mail, "img-src-x-onerror-alert-1.kata.json");

    const { tab } = await visitSite(page, withoutOfflineCopy(await copyOfSite("toys")));
    await tab.grade("tally", SOUND);
    await tab.write(SHEET, answerSheet());
    await page.getByRole("link", { name: "Group" }).click();
    await page.locator("input[type=file]").setInputFiles(adasFile);
    await expect
      .poll(() => rowsOf(page, "kata tally"))
      .toEqual([
        expect.stringMatching(/^1 You solved .* unverified/),
        expect.stringContaining(`2 ${HOSTILE_NAME}`),
      ]);
    expect(await rowsOf(page, "design")).toEqual([
      expect.stringMatching(/^1 You passes 100/),
      expect.stringContaining(`2 ${HOSTILE_NAME} passes 100`),
    ]);
    expect(await page.locator(".group-page img").count()).toBe(0);
    expect(await seriousFaults(page)).toEqual([]);
    await page.getByLabel("The name that the others see").fill("Cy");
    expect(await downloadOf(page, "Save as a file", join(downloads, "sent"))).toBe("cy.kata.json");
    await page.getByRole("link", { name: "Storage" }).click();
    await downloadOf(page, "Download a zip", join(downloads, "zipped"));
    await page.getByRole("link", { name: "Group" }).click();
    await button(page, "Choose files").waitFor();
    await drop(page, "kata-workspace.zip", readFileSync(join(downloads, "zipped")));
    await page.getByText("Your own share is not needed").waitFor();

    const app = await newPage();
    await (await openApp(ada.dir, [], env)).visit(app, "/group");
    await button(app, "Choose files").waitFor();
    await drop(app, "cy.kata.json", readFileSync(join(downloads, "sent")));
    await app.getByText("Added Cy, with 1 kata and 1 design.").waitFor();
    await button(app, "Remove Cy").click();
    await app.getByText("No ranking yet").waitFor();
    await drop(app, "kata-workspace.zip", readFileSync(join(downloads, "zipped")));
    await app.getByText("Added Cy, with 1 kata and 1 design.").waitFor();
    await button(app, /^Regrade/).waitFor();
    expect(await rowsOf(app, "kata tally")).toContainEqual(
      expect.stringMatching(/^1 Cy .*unverified/),
    );
    expect(existsSync(join(env.XDG_STATE_HOME, "kata/regrades"))).toBe(false);

    await button(app, /^Regrade/).click();
    await app
      .getByRole("row", { name: /Cy.*verified here/ })
      .first()
      .waitFor();
    await expect
      .poll(() => rowsOf(app, "kata tally"))
      .toContainEqual(expect.stringMatching(/^1 Cy solved 100 .*verified here/));
    expect((await ada.kata(["group", "compare"], { ...env, COLUMNS: "120" })).stdout).toMatch(
      /1 +Cy +solved 100 .*verified here/,
    );
  });
});
