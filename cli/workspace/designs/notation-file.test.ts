import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { looksLikeSheet } from "../../../graders/class/intake/sheet-files.ts";
import { BLANK_SHEET } from "../../../graders/fixtures/class-sheets.ts";
import { worksheetsIn } from "../../../graders/study/worksheets/design-work.ts";
import { ownSheets } from "../../../graders/study/worksheets/own-sheets.ts";
import { keepNotationBeside, notationFileText } from "./notation-file.ts";
import { withChecksum } from "./text-checksum.ts";

let workspace: string;
let folder: string;
let file: string;
beforeEach(() => {
  workspace = mkdtempSync(join(tmpdir(), "kata-notation-"));
  folder = join(workspace, "worksheets");
  file = join(folder, "NOTATION.md");
  keepNotationBeside(BLANK_SHEET, folder);
});
afterEach(() => rmSync(workspace, { recursive: true }));

test("the notation has the capacities and the rules, and nothing takes it for a sheet", async () => {
  expect(readFileSync(file, "utf8")).toMatch(/`sql` \| 30K reads[^]*over 100% of its capacity/);
  expect(looksLikeSheet(readFileSync(file))).toBe(false);
  expect(ownSheets(workspace)).toEqual([]);
  expect(await worksheetsIn(workspace)).toEqual([]);
});

test("the notation of another release is replaced", () => {
  writeFileSync(file, withChecksum("Older rules\n"));
  expect(keepNotationBeside(BLANK_SHEET, folder)).toBe("kept");
  expect(readFileSync(file, "utf8")).toBe(notationFileText());
});

test.for(["My own file\n", `My note\n${notationFileText()}`])(
  "the user's text stays (%#)",
  (own) => {
    writeFileSync(file, own);
    expect(keepNotationBeside(BLANK_SHEET, folder)).toBe("taken");
    expect(readFileSync(file, "utf8")).toBe(own);
  },
);

test("a sheet without the link gets no file", () => {
  expect(keepNotationBeside("# Answers\n", workspace)).toBe("unneeded");
  expect(existsSync(join(workspace, "NOTATION.md"))).toBe(false);
});
