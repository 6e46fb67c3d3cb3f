import { readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { type Plugin, rolldown } from "rolldown";
import { expect } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { FOR_BROWSERS } from "../build/browser-bundle.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";

const RECIPE =
  /\*\*Add a page\.\*\* Write `(.+?)`[^]*?```tsx\n([^]*?)```\s+Then add a row to `(\w+)` in `(.+?)`[^]*?```\w+\n([^]*?)```/;

/** The files as they are after a contributor has followed the recipe, by their paths. */
function followRecipe() {
  const guide = readFileSync(join(PACKAGE_ROOT, "CONTRIBUTING.md"), "utf8");
  const [, pageFile, pageCode, listName, listFile, row] = RECIPE.exec(guide)!;
  const list = readFileSync(join(PACKAGE_ROOT, listFile!), "utf8");
  const listStart = new RegExp(`const ${listName}\\b.*= \\[`);
  return new Map([
    [join(PACKAGE_ROOT, pageFile!), pageCode!],
    [join(PACKAGE_ROOT, listFile!), list.replace(listStart, (start) => start + row!)],
  ]);
}

/** Bundles the app as the build does, with these files in place of those on disk. */
async function bundleApp(files: Map<string, string>) {
  const changedFiles: Plugin = {
    name: "changed-files",
    resolveId(id, importer = "") {
      const file = resolve(dirname(importer), id);
      return files.has(file) ? file : null;
    },
    load: (id) => files.get(id) ?? null,
  };
  const plugins = [changedFiles, FOR_BROWSERS.plugins];
  const build = await rolldown({ ...FOR_BROWSERS, input: "cli/app/main.tsx", plugins });
  const { output } = await build.generate();
  await build.close();
  return output;
}

test(
  "a page that follows CONTRIBUTING's recipe opens, with a hyphen in its address",
  IN_BROWSER,
  async ({ ownPage: page }) => {
    const [app, scripts] = await Promise.all([openApp(), bundleApp(followRecipe())]);
    await page.route("**/*.js", (route) => {
      const script = scripts.find((it) => it.fileName === basename(route.request().url()));
      if (script?.type !== "chunk") return route.continue();
      return route.fulfill({ contentType: "text/javascript", body: script.code });
    });
    await app.visit(page, "/");
    const link = page.getByRole("navigation").getByRole("link", { name: "Reading" });
    await link.click();
    await page.getByRole("heading", { name: "Reading list", level: 1 }).waitFor();
    expect(new URL(page.url()).hash).toBe("#/reading-list");
    expect(await page.locator("main .card").innerText()).toBe("You have read 0 lessons.");
    expect(await link.getAttribute("aria-current")).toBe("page");
  },
);
