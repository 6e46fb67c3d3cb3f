import { rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { replaceFile } from "../../../graders/files/replace-file.ts";
import { buildIfChanged } from "./build-if-changed.mjs";

let root: string;
const write = (file: string, text = "changed") => replaceFile(join(root, file), text);

async function builds({ succeeds = true, meanwhile = () => {} } = {}) {
  let hasBuilt = false;
  const isUpToDate = await buildIfChanged(root, () => {
    hasBuilt = true;
    write("dist/main.js", "built");
    meanwhile();
    return Promise.resolve(succeeds);
  });
  expect(isUpToDate).toBe(succeeds);
  return hasBuilt;
}

beforeEach(async () => {
  root = folderWith({ "cli/main.ts": "source" });
  await builds();
});

test.each([
  ["cli/main.ts", true],
  ["spec/caching/lru-cache/model.ts", true],
  ["package-lock.json", true],
  ["node_modules/.package-lock.json", true],
  ["dist/main.js", true],
  ["dist/stray.js", true],
  ["cli/main.test.ts", false],
  ["docs/practice/grading.md", false],
])("a change of %s causes a build: %s", async (file, expected) => {
  write(file);
  expect([await builds(), await builds()]).toEqual([expected, false]);
});

test.each(["cli/main.ts", "dist/main.js"])("deleting %s causes a build", async (file) => {
  rmSync(join(root, file));
  expect(await builds()).toBe(true);
});

test("saving the same content causes no build", async () => {
  write("cli/main.ts", "source");
  expect(await builds()).toBe(false);
});

test.each([
  ["it failed", { succeeds: false }],
  ["a source changed while it ran", { meanwhile: () => write("cli/other.ts") }],
])("a build is repeated if %s", async (_, options) => {
  write("cli/main.ts");
  await builds(options);
  expect(await builds()).toBe(true);
});
