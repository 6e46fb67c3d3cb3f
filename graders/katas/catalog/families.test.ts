import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { contentHash } from "../verify/content-hash.ts";
import { loadKataAt } from "./catalog.ts";
import { importedFamilies } from "./families.ts";
import { specHash } from "./hash/spec-hash.ts";
import { kataPaths } from "./paths.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";

let root: string;

function write(file: string, text = ""): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "kata-families-"));
  for (const slug of ["one", "two"]) write(`katas/a/${slug}/stub.ts`);
  for (const folder of ["a/one", "a/two", "a/keys", "a/keys-too", "b/far"])
    write(`spec/${folder}/model.ts`);
});
afterEach(() => rmSync(root, { recursive: true }));

test.each([
  ["one.spec.ts", 'import { a } from "../keys/model.ts";', ["keys"]],
  ["one.spec.ts", "import {\n  a, // it's needed\n  type B,\n} from '../keys/model.ts'", ["keys"]],
  ["one.bench.ts", 'import "../keys-too/model.ts";', ["keys-too"]],
  ["deep/helper.ts", 'export * from "../../keys/model.ts";', ["keys"]],
  ["one.spec.ts", 'export type A = 1\nimport { a } from "../keys/model.ts"', ["keys"]],
  ["one.spec.ts", 'import type { A } from "../keys/model.ts";', []],
  ["one.spec.ts", 'import "../two/model.ts";', []],
  ["one.spec.ts", 'import "../../b/far/model.ts";', []],
])("%s with %j imports the families %j", (file, source, families) => {
  write(`spec/a/one/${file}`, source);
  expect(importedFamilies(kataPaths(root, "a", "one")).map((dir) => basename(dir))).toEqual(
    families,
  );
});

test("a change to a family changes the spec hash and the proof of its members only", () => {
  const lru = loadKataAt(PACKAGE_ROOT, { chapter: "caching", slug: "lru-cache" });
  const hashesOf = (slug: string): string[] => {
    const kata = { ...lru, root, paths: kataPaths(root, "a", slug) };
    return [specHash(kata), contentHash(kata)];
  };
  write("spec/a/one/one.spec.ts", 'import "../keys/model.ts";');
  const [member, other] = [hashesOf("one"), hashesOf("two")];
  write("spec/a/keys/model.ts", "export const a = 1;");
  expect(hashesOf("one").filter((hash) => member.includes(hash))).toEqual([]);
  expect(hashesOf("two")).toEqual(other);
});
