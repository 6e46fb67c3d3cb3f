import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { HAS_CHROMIUM, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { SOUND, TOYS } from "./tally-folder.ts";

const BARE_BROWSER = `
  for (const name of ["locks", "clipboard", "storage"]) delete Navigator.prototype[name];
  delete Crypto.prototype.randomUUID;
  Object.defineProperty(window, "localStorage", { get() { throw new Error("blocked"); } });`;

test.runIf(HAS_CHROMIUM)(
  "the page says what neither the folder nor the browser can save",
  async ({ ownPage: page }) => {
    const cwd = awkwardFolder();
    await runCli(cwd, ["start", "tally"], { KATA_ROOT: TOYS });
    writeFileSync(join(cwd, "attempts/tally/tally.ts"), SOUND);
    // Unlike permissions, a folder in the way also stops root.
    rmSync(join(cwd, ".kata/history.ndjson"));
    mkdirSync(join(cwd, ".kata/history.ndjson"));
    const app = await openApp(cwd, undefined, { KATA_ROOT: TOYS });
    const alert = (hasText: string) => page.getByRole("alert").filter({ hasText });
    await page.addInitScript(BARE_BROWSER);
    await app.visit(page, "/katas/tal%0D%0Aly");
    await alert("history.ndjson cannot be read").getByRole("button").click();

    await page.getByRole("button", { name: "Grade", exact: true }).click();
    await alert("This grade was not saved.").getByRole("button").click();
    expect(await page.locator(".floating").innerText()).toBe("");
    await page.getByRole("tab", { name: "Hints" }).click();
    await page.getByRole("button", { name: "Show hint 1" }).click();
    await page.getByRole("heading", { name: "Hint 1 of" }).waitFor();
    await alert("This hint was not recorded").waitFor();

    await page.evaluate('location.hash = "/loading"');
    await page.getByText("There is no such page").waitFor();
    await app.cli.stop();
    await alert("this browser cannot keep your edits").waitFor();
  },
);
