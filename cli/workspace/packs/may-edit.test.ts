import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { mayEdit } from "./may-edit.ts";

const elsewhere = tmpdir();

test.each([
  ["an unrelated folder", elsewhere, {}, PACKAGE_ROOT, false],
  ["the folder above the clone", join(PACKAGE_ROOT, ".."), {}, PACKAGE_ROOT, false],
  ["the clone", PACKAGE_ROOT, {}, PACKAGE_ROOT, true],
  ["a folder in the clone", join(PACKAGE_ROOT, "katas"), {}, PACKAGE_ROOT, true],
  ["elsewhere, naming the clone", elsewhere, { KATA_ROOT: PACKAGE_ROOT }, PACKAGE_ROOT, true],
  ["elsewhere, for a pack", elsewhere, {}, join(elsewhere, "acme"), true],
])("from %s", (_, cwd, env, root, expected) => {
  expect(mayEdit({ cwd, env }, root)).toBe(expected);
});
