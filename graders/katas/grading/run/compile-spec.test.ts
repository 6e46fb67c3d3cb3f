import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { withSlashes } from "../../../files/canonical-path.ts";
import { folderWith } from "../../../fixtures/folder-with.ts";
import { compileSpec } from "./compile-spec.ts";
import { runSpec } from "./run-spec.ts";

const tally = loadKata({ root: join(PACKAGE_ROOT, "graders/fixtures/root") }, "tally");
const RIGHT = readFileSync(tally.reference.file, "utf8");

/** How the run of mine/a.ts ends. Nothing reads the attempt first, so only the fence stops it. */
async function endOf(dir: string) {
  const subjects = [{ name: "attempt", file: join(dir, "mine/a.ts") }];
  const run = await runSpec(tally, { slug: "tally", subjects, exports: ["Tally"], seed: 1 });
  return run.subjects.get("attempt")?.end;
}

test.each(["./b.ts", "./b.js", "./b"])("an attempt imports its own file as %s", async (name) => {
  const dir = folderWith({
    "mine/a.ts": `export * from "${name}";\nexport const a = 1;`,
    "mine/b.ts": `import "./a.ts";\n${RIGHT}`,
  });
  expect(await endOf(dir)).toEqual({ kind: "complete" });
});

test.each([
  ["a file outside its folder", 'export * from "../other.ts";'],
  ["a computed path", 'await import(["..", "other.ts"].join("/"));'],
  ["the spec", `import ${JSON.stringify(tally.paths.spec)};`],
  ["the spec, by a computed path", `await import(${JSON.stringify(tally.paths.spec)}.trim());`],
  ["a file that is not code", 'import "./data.json";'],
  ["a package of the grader", 'import "zod";'],
  ["a data URL", 'import "data:text/javascript,";'],
  ["a name that every object has", 'import "constructor";'],
])("an attempt cannot import %s", async (_, code) => {
  const dir = folderWith({ "mine/a.ts": code, "mine/data.json": "1", "other.ts": RIGHT });
  expect(await endOf(dir)).toMatchObject({
    kind: "load-failed",
    message: expect.stringContaining("is not part of this attempt"),
  });
});

test.skipIf(process.platform === "win32")("a link does not bring a file inside", () => {
  const dir = folderWith({ "mine/a.ts": 'import "./b.ts";', "other.ts": "const secret = 1;" });
  symlinkSync(join(dir, "other.ts"), join(dir, "mine/b.ts"));
  const { code } = compileSpec(tally.paths, [join(dir, "mine/a.ts")]);
  expect(JSON.stringify(code)).not.toContain("secret");
});

test("a stack trace has the file, line and column of the TypeScript source", async () => {
  const dir = folderWith({
    "mine/a.ts": 'type A = 1;\n\n\nimport { fail } from "./b.ts";\n\n  fail<A>(1);',
    "mine/b.ts":
      "interface B {\n  b: 1;\n}\nexport function fail<T>(_: T): B { throw new Error(); }",
  });
  const { stack = "" } = (await endOf(dir)) as { stack?: string };
  expect(stack).toContain(`at fail (${withSlashes(dir)}/mine/b.ts:4:42)`);
  expect(stack).toContain(`at ${withSlashes(dir)}/mine/a.ts:6:3`);
});

test("a syntax error is reported at its place in the source, which has no source map", async () => {
  const dir = folderWith({ "mine/a.ts": "type A = 1;\n\nconst a = ;" });
  expect(await endOf(dir)).toMatchObject({
    kind: "load-failed",
    message: expect.stringContaining("mine/a.ts:3:11"),
  });
});
