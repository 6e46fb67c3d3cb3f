import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { folderWith } from "../../fixtures/folder-with.ts";
import { inLanguage, loadKata } from "../../katas/index.ts";
import { readDesigns } from "./read-designs.ts";

test("a system in Python is compared with the cost of our solution", async () => {
  const stderr = { write: () => {} };
  const ctx = {
    root: PACKAGE_ROOT,
    packs: [],
    cwd: folderWith({}),
    stderr,
    now: () => new Date(0),
  };
  const kata = loadKata(ctx, "url-shortener-service");
  const [inTypeScript] = (await readDesigns(ctx, kata, [])).designs;
  const { designs } = await readDesigns(ctx, inLanguage(kata, "python"), []);
  expect(inTypeScript?.cost).toBeGreaterThan(0);
  expect(designs).toMatchObject([
    { name: "reference", file: expect.stringMatching(/solution\.py$/), cost: inTypeScript?.cost },
  ]);
});
