import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../fixtures/folder-with.ts";
import { SHEET } from "../../fixtures/whole-shortener.ts";
import { sheetStanding } from "./sheet-standing.ts";

function standingOf(text: string | Buffer) {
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

test.each([
  ["is not valid UTF-8", Buffer.concat([Buffer.from(SHEET), Buffer.of(0x92)])],
  ["line 1 has zero bytes", Buffer.from(SHEET, "utf16le")],
])("a design in another encoding is drawn, but gets no grade: %s", async (why, bytes) => {
  expect(await standingOf(bytes)).toMatchObject({
    system: "url-shortener",
    state: expect.stringContaining(why),
    isDrawn: true,
    holdsUp: false,
    points: 0,
  });
});
