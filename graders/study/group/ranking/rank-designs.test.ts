import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { share } from "../../../fixtures/sample-shares.ts";
import { SHORTENER_SHEETS } from "../../../fixtures/shortener-sheets.ts";
import { rankDesigns } from "./rank-designs.ts";

test("with equal points, surviving more comes before costing less, and spare machines that buy nothing come last", async () => {
  const { sound, roomy } = SHORTENER_SHEETS;
  const dearer = sound.replace("| service | 25 |", "| service | 40 |");
  const shares = Object.entries({ dearer, sound, roomy }).map(([name, sheet]) => ({
    ...share(name),
    designs: [{ system: "url-shortener", sheet }],
  }));
  const { designs } = await rankDesigns(PACKAGE_ROOT, shares);
  expect(designs[0]?.standings).toMatchObject([
    { member: "roomy", place: 1, points: 100, survived: { count: 8, of: 8 } },
    { member: "sound", place: 2, points: 100, survived: { count: 7, of: 8 } },
    { member: "dearer", place: 3, points: 100, survived: { count: 7, of: 8 } },
  ]);
});
