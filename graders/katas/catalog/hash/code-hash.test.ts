import { expect, test } from "vitest";
import { folderWith } from "../../../fixtures/folder-with.ts";
import { filesUnder } from "../../../files/files-under.ts";
import { codeHash } from "./code-hash.ts";

const SPEC = `
  import fc from "fast-check";
  import { equal } from "kata/harness";
  import { model } from "./model.ts";
  equal(model([1]), fc.nat());`;
const FILES = {
  "spec.ts": SPEC,
  "model.ts":
    "export const model = (items: number[]): number => items.length + ONE; const ONE = 1;",
};

function hashWith(changes: Readonly<Record<string, string>> = {}): string {
  return codeHash(filesUnder(folderWith({ ...FILES, ...changes })));
}

test.each([
  ["a comment", { "model.ts": `/** All. */\n${FILES["model.ts"]}` }],
  ["names of locals", { "model.ts": FILES["model.ts"].replaceAll("items", "all") }],
  ["a type", { "model.ts": FILES["model.ts"].replace("number[]", "readonly number[]") }],
  ["quotes and layout", { "spec.ts": SPEC.replaceAll('"', "'").replaceAll("\n", "\n\n") }],
  ["line endings", { "spec.ts": SPEC.replaceAll("\n", "\r\n") }],
  [
    "a module that moved",
    {
      "spec.ts": SPEC.replace("./model.ts", "./made/model.ts"),
      "model.ts": "",
      "made/model.ts": FILES["model.ts"],
    },
  ],
  [
    "a module split in two",
    {
      "model.ts": 'import { ONE } from "./one.ts"; export const model = (a) => a.length + ONE;',
      "one.ts": "export const ONE = 1;",
    },
  ],
  [
    "another name for an import",
    { "spec.ts": SPEC.replace("{ equal }", "{ equal as same }").replace("equal(", "same(") },
  ],
])("%s does not affect the hash", (_, changes) => {
  expect(hashWith(changes)).toEqual(hashWith());
});

test.each([
  ["a value that is used", { "model.ts": FILES["model.ts"].replace("= 1", "= 2") }],
  ["an operator", { "model.ts": FILES["model.ts"].replace("+ ONE", "- ONE") }],
  ["a data file", { "vectors.json": "[1]" }],
  [
    "another import under the same name",
    { "spec.ts": SPEC.replace("{ equal }", "{ close as equal }") },
  ],
  ["the package member used", { "spec.ts": SPEC.replace("fc.nat", "fc.integer") }],
  ["another package", { "spec.ts": SPEC.replace('"fast-check"', '"slow-check"') }],
  ["a load-time side effect", { "model.ts": `${FILES["model.ts"]} globalThis.x = 1;` }],
])("%s affects the hash", (_, changes) => {
  expect(hashWith(changes)).not.toEqual(hashWith());
});
