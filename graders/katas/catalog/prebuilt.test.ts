import { cpSync, appendFileSync, existsSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../fixtures/folder-with.ts";
import { findKatas, loadKata, loadKataAt } from "./catalog.ts";
import { codeHash } from "./hash/code-hash.ts";
import { kataPaths } from "./paths.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { PREBUILT_BENCHES, prebuilt } from "./prebuilt.ts";

const kata = loadKata({ root: PACKAGE_ROOT }, "token-bucket");

test("the build has the hashes of every kata, and the bench of all but the systems", () => {
  const hasBench = (slug: string) => existsSync(join(PREBUILT_BENCHES, `${slug}.mjs`));
  const missing = findKatas(PACKAGE_ROOT)
    .map((place) => loadKataAt(PACKAGE_ROOT, place))
    .filter((it) => !prebuilt(it) || hasBench(it.slug) === (it.manifest.kind === "system"));
  expect(missing).toEqual([]);
  expect(prebuilt(kata)?.referenceHash).toBe(codeHash([kata.paths.reference]));
});

test.each([
  ["spec", kata.paths.spec],
  ["bench", kata.paths.bench],
  ["stub", kata.paths.stub],
  ["reference", kata.paths.reference],
  ["family", join(PACKAGE_ROOT, "spec/rate-limiting/limiters/added.ts")],
])("nothing prebuilt is used for a kata whose %s has been edited", (_, file) => {
  const dir = folderWith({});
  for (const tree of ["katas", "solutions", "spec"]) {
    const chapter = join(tree, "rate-limiting");
    cpSync(join(PACKAGE_ROOT, chapter), join(dir, chapter), { recursive: true });
  }
  const copy = { ...kata, paths: kataPaths(dir, "rate-limiting", kata.slug) };
  expect(prebuilt(copy)).toBeDefined();
  appendFileSync(join(dir, relative(PACKAGE_ROOT, file)), "export const added = 1;\n");
  expect(prebuilt(copy)).toBeUndefined();
});
