import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../fixtures/folder-with.ts";
import { SHEET } from "../../fixtures/whole-shortener.ts";
import { sheetStanding } from "./sheet-standing.ts";

function standingOf(text: string) {
  const workspace = folderWith({ "sheet.md": text });
  return sheetStanding(workspace, join(workspace, "sheet.md"));
}

test("a design is drawn as soon as a request is traced, where the guide ends, even with two boxes", async () => {
  const twoBoxes = SHEET.replace(
    /^.*\b(?:Redis|MySQL|Kafka|Counter)\b.*\n|^(?:opt|loop|end)\b.*\n/gm,
    "",
  );
  expect(await standingOf(twoBoxes)).toMatchObject({ isDrawn: true, holdsUp: false });
  const untraced = twoBoxes.replace(/^\w+--?>>.*\n/gm, "");
  expect(await standingOf(untraced)).toMatchObject({ isDrawn: false });
});

test("a design that passes its review also holds up for the plan", async () => {
  const standing = await standingOf(SHEET);
  expect(standing?.state).toContain("passes");
  expect(standing?.holdsUp).toBe(true);
});
