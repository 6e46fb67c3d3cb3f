import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { PackFolder } from "../../../dev/e2e/pack-folder.ts";
import { authoredCollection } from "./authored-collection.ts";

test("inside a pack, an author writes to that pack, and never past a damaged one", async () => {
  const folder = await PackFolder.create("acme");
  const from = (cwd: string) => authoredCollection({ packs: [], root: PACKAGE_ROOT, cwd });
  expect(from(folder.pack).pack?.namespace).toBe("acme");
  expect(from(join(folder.pack, "katas")).command).toBe("kata --pack ..");
  expect(from(folder.workspace).root).toBe(PACKAGE_ROOT);
  folder.edit("package.json", "{", "{,");
  expect(() => from(folder.pack)).toThrow("not JSON");
});
