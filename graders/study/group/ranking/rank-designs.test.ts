import { expect, test } from "vitest";
import { folderWith } from "../../../fixtures/folder-with.ts";
import { share } from "../../../fixtures/sample-shares.ts";
import { SHORTENER_SHEETS } from "../../../fixtures/shortener-sheets.ts";
import { wholeSheet } from "../../../fixtures/whole-shortener.ts";
import { rankDesigns } from "./rank-designs.ts";

const { sound, roomy, halfDrawn } = SHORTENER_SHEETS;

async function rank(sheets: Record<string, string>, workspace = folderWith({})) {
  const shares = Object.entries(sheets).map(([name, sheet]) => ({
    ...share(name),
    designs: [{ system: "url-shortener", sheet }],
  }));
  return (await rankDesigns(workspace, shares)).designs[0]!.standings;
}

test("with equal challenges and points, the lower cost decides", async () => {
  expect(await rank({ roomy, sound })).toMatchObject([
    { member: "sound", place: 1, points: 100, survived: { count: 7, of: 8 } },
    { member: "roomy", place: 2, points: 100, survived: { count: 8, of: 8 } },
  ]);
});

test("our answer is recognized with other sizes, and an own design is not", async () => {
  const standings = await rank({ roomy, own: wholeSheet() });
  const copies = standings.map((it) => [it.member, [it.passes, it.isOurAnswer]]);
  expect(Object.fromEntries(copies)).toEqual({ roomy: [true, true], own: [true, false] });
});

test("challenges come before points", async () => {
  const overloaded = sound.replace("| worker | 23 |", "| worker | 5 |");
  const wasteful = halfDrawn.replace("| service | 25 |", "| service | 2500 |");
  const [first, second] = await rank({ overloaded, wasteful });
  expect([first, second]).toMatchObject([{ member: "wasteful", passes: false }, { passes: false }]);
  expect(first!.challenges!.passed).toBeGreaterThan(second!.challenges!.passed);
  expect(first!.points).toBeLessThan(second!.points);
});

test("all sheets face the same challenges, whatever their header says, and a round's sheet has no count", async () => {
  const draft = sound.replace(/^set:/m, "edition: 2\nset:");
  const round = sound.replace(/^set:/m, "estimates: key\nset:");
  const [first, second, third] = await rank({ sound, draft, round });
  expect(second).toMatchObject({ place: 1, challenges: first!.challenges! });
  expect(third).toMatchObject({ member: "round", challenges: undefined });
});

test("the weak points begin with the failure, or with the biggest loss", async () => {
  const wasteful = sound.replace("| service | 25 |", "| service | 100 |");
  const sheets = {
    broken: wasteful.replace("| URL store | kv |  | 2 | 3 |", "| URL store | kv |  | 2 | 1 |"),
    noEstimates: wasteful
      .replace(/^set:/m, "skipped: estimates\nset:")
      .replace(/^## Estimates[^]*?(?=^## )/m, ""),
    sound,
  };
  const standings = await rank(sheets);
  expect(Object.fromEntries(standings.map((it) => [it.member, it.weakPoints]))).toEqual({
    broken: ["A machine dies"],
    noEstimates: ["Estimates", "Cost"],
    sound: [],
  });
});

test("sizes that kata chose count", async () => {
  const unsized = sound.replace(/^\| Redis .*/m, "| Redis | cache | | | | key |");
  const { passes, challenges } = (await rank({ unsized }))[0]!;
  expect([passes, challenges!.passed]).toEqual([true, challenges!.of]);
});

test("saved grades give the same standings, also for a design that is overloaded or half drawn", async () => {
  const workspace = folderWith({ ".kata/group.json": "{}" });
  const overloaded = sound.replace("| service | 25 |", "| service | 1 |");
  const first = await rank({ sound, overloaded, halfDrawn }, workspace);
  expect(await rank({ sound, overloaded, halfDrawn }, workspace)).toEqual(first);
});
