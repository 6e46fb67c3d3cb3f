import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { loadedCode } from "./loaded-code.ts";

const SPEC = `
  import fc from "fast-check";
  import { equal } from "kata/harness";
  import { model } from "./model.ts";
  equal(model([1]), fc.nat());`;
const HARNESS = `
  export { equal } from "./equal.js";
  export { unused } from "./unused.js";`;
const FILES = {
  "spec.ts": SPEC,
  "model.ts":
    "export const model = (items: number[]): number => items.length + ONE; const ONE = 1;",
  "harness/index.js": HARNESS,
  "harness/equal.js": "export function equal(a, b) { if (a !== b) throw new Error(`no ${a}`); }",
  "harness/unused.js": "export const unused = 1;",
};

/** The digests of the code that the spec loads, after applying `changes` to the files. */
function loaded(changes: Readonly<Record<string, string>> = {}): string[] {
  const root = mkdtempSync(join(tmpdir(), "kata-code-"));
  for (const [name, text] of Object.entries({ ...FILES, ...changes })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  const aliases = { "kata/harness": join(root, "harness/index.js") };
  return loadedCode([join(root, "spec.ts")], aliases);
}

test.each([
  ["a comment", { "model.ts": `/** All. */\n${FILES["model.ts"]}` }],
  ["names of locals", { "model.ts": FILES["model.ts"].replaceAll("items", "all") }],
  ["a type", { "model.ts": FILES["model.ts"].replace("number[]", "readonly number[]") }],
  ["quotes and layout", { "spec.ts": SPEC.replaceAll('"', "'").replaceAll("\n", "\n\n") }],
  ["a module that is not used", { "harness/unused.js": "export const unused = 2;" }],
  ["a statement that is not used", { "model.ts": `${FILES["model.ts"]} export const other = 3;` }],
  [
    "a module that moved",
    {
      "spec.ts": SPEC.replace("./model.ts", "./made/model.ts"),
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
])("%s does not affect the digests", (_, changes) => {
  expect(loaded(changes)).toEqual(loaded());
});

test.each([
  ["a value that is used", { "model.ts": FILES["model.ts"].replace("= 1", "= 2") }],
  ["an operator", { "model.ts": FILES["model.ts"].replace("+ ONE", "- ONE") }],
  ["the harness", { "harness/equal.js": FILES["harness/equal.js"].replace("!==", "!=") }],
  ["the package member used", { "spec.ts": SPEC.replace("fc.nat", "fc.integer") }],
  ["another package", { "spec.ts": SPEC.replace('"fast-check"', '"slow-check"') }],
  ["a load-time side effect", { "model.ts": `${FILES["model.ts"]} globalThis.x = 1;` }],
])("%s affects the digests", (_, changes) => {
  expect(loaded(changes)).not.toEqual(loaded());
});
