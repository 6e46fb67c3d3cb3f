import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { docsPage } from "../../../graders/files/docs-page.ts";
import { commandsPage } from "./commands-page.ts";

const [path, page] = await commandsPage();

test("the reference of the commands is up to date", () => {
  expect(readFileSync(docsPage(path), "utf8"), "Run: npm run build && npm run docs").toBe(page);
});

test("it covers subcommands, options and hidden commands", () => {
  expect(page).toMatch(/^### kata author verify\n[^#]*`--quick`/m);
  expect(page).toContain("## kata completion");
});
