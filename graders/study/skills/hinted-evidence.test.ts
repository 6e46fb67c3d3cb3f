import { utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { countRepair } from "../../designs/index.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { folderWith } from "../../fixtures/folder-with.ts";
import { SHORTENER } from "../../fixtures/round-sheets.ts";
import { newSession } from "../../fixtures/typed-session.ts";
import { SHEET } from "../../fixtures/whole-shortener.ts";
import { readReadiness } from "../index.ts";

const { slug: system, version } = SHORTENER;
const EARLIER = new Date(2027, 0, 1, 12);
const asLines = (events: unknown[]) =>
  events.map((event) => (event ? `${JSON.stringify(event)}\n` : "")).join("");

function interview(hasHint: boolean) {
  return {
    "interviews/a/session.jsonl": asLines([
      ...newSession({ system, version }, SHORTENER).events,
      hasHint && { kind: "hint", text: "Think of the IDs.", at: 1 },
      { kind: "snapshot", of: "first", text: SHEET, at: 2 },
    ]),
    "interviews/a/worksheet.md": SHEET,
    "interviews/a/report.md": "",
  };
}

/** Each kind of work that can have hints: its source of evidence, and its files. */
const WORK: Record<string, [source: string, (hasHint: boolean) => Record<string, string>]> = {
  "a worksheet on which kata showed a repair": [
    "designs",
    (hasHint) => ({ [`worksheets/${system}.md`]: hasHint ? countRepair(SHEET) : SHEET }),
  ],
  "a round's first design": ["designs", interview],
  "an answer to a friend": [
    "friends",
    (hadHint) => ({
      ...interview(false),
      "interviews/a/friend.json": JSON.stringify({
        version: 1,
        round: { system, version, level: "mid", minutes: 35, seed: 1, overrides: {} },
        name: "",
        ratings: [],
        answers: [{ ask: "Who wins?", skill: "races", heard: 1, missed: [], hadHint }],
        wentWell: "",
        toPractice: "",
      }),
    }),
  ],
  "an attempt at a kata": [
    "katas",
    (hasHint) => {
      const line = { kata: "lru-cache", at: EARLIER.toISOString() };
      return {
        ".kata/history.ndjson": asLines([
          { event: "started", ...line },
          hasHint && { event: "hint", level: 1, ...line },
          { event: "gave-up", ...line },
        ]),
      };
    },
  ],
};

async function evidenceOf(source: string, files: Record<string, string>) {
  const cwd = folderWith({ ".kata/milestones.txt": "", ...files });
  for (const file of Object.keys(files)) utimesSync(join(cwd, file), EARLIER, EARLIER);
  const stderr = { write: () => true };
  const now = () => new Date(2027, 0, 2, 12);
  const { skills } = await readReadiness({ cwd, root: PACKAGE_ROOT, packs: [], stderr, now });
  return skills.flatMap(({ evidence }) => evidence).filter((piece) => piece.source === source);
}

test.each(Object.entries(WORK))("a hint halves the weight of %s", async (_, [source, filesOf]) => {
  const alone = await evidenceOf(source, filesOf(false));
  const hinted = await evidenceOf(source, filesOf(true));
  expect(alone.length).toBeGreaterThan(0);
  for (const { weight, discounts } of alone) {
    expect(weight).toBeGreaterThan(0);
    expect(discounts).not.toContain("hint");
  }
  for (const { discounts } of hinted) expect(discounts).toContain("hint");
  expect(hinted.map(({ weight }) => weight)).toEqual(alone.map(({ weight }) => weight / 2));
});
