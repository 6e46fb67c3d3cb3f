import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { runCli } from "./run-cli.ts";
import { SOUND, TallyFolder, soundButInAdd } from "./tally-folder.ts";

const utf16 = Buffer.from(`\uFEFF${SOUND}`, "utf16le");

test.each([
  ["lru-cache", "declare const d: any;\n@d class A {}", "a.ts:2:1 a decorator"],
  ["lru-cache", "class A {\n  accessor a = 0;\n}", "a.ts:2:3 accessor"],
  [
    "lru-cache",
    "export default class LruCache {}",
    "It exports LruCache as default. Write: export class LruCache",
  ],
  ["lru-cache", "export class LRUCache {}\nexport type T = 1;", "It exports LRUCache. Write"],
  ["lru-cache", "module.exports = {};", "write export class"],
  ["lru-cache", 'import assert from "node:assert";', "throw an error yourself"],
  ["lru-cache", "let a: Buffer; Math.random();", "SeededRandom from kata/kit"],
  ["lru-cache", "Date.now();", "this kata has no clock"],
  ["token-bucket", "Date.now();", "the injected clock"],
  ["raft-election", "Math.random();", "use ctx.random()"],
  ["lru-cache", Buffer.from("\n// café", "latin1"), "a.ts:2:1 this encoding"],
  ["lru-cache", Buffer.from(utf16.subarray(2)).swap16(), "save the file as UTF-8"],
])("what cannot be graded is told what to do (%#)", async (slug, source, advice) => {
  const { dir } = new TallyFolder();
  writeFileSync(join(dir, "a.ts"), source);
  const { code, stdout } = await runCli(dir, ["grade", slug, "--file", "a.ts"]);
  expect(code).toBe(3);
  expect(stdout.replace(/\s+/g, " ")).toContain(advice);
  expect(stdout).not.toMatch(/@types\/node|injected\s+random/);
});

test("an attempt in UTF-16 with a byte order mark is graded", async () => {
  const folder = TallyFolder.withoutBudgets();
  writeFileSync(join(folder.attempt(""), "tally.ts"), utf16);
  expect((await folder.kata(["grade", "tally"])).code).toBe(0);
});

test("an endless loop names its input and step, and its replay is that one run", async () => {
  const folder = new TallyFolder("hanging");
  folder.attempt(soundButInAdd('while (word === "b" && this.count(word) === 1);'));
  const [{ failure, replay = "" } = {}] = (await folder.report()).report.properties;
  expect(failure?.what).toBe('add("b"), which did not return in time');
  expect(failure?.input).toMatch(/"b".*"b"/);
  expect(failure?.steps?.filter((step) => step === 'add("b")')).toHaveLength(2);
  folder.attempt(soundButInAdd('if (word === "b" && this.count(word) === 1) return 0;'));
  const { report } = await folder.report(["--replay", replay]);
  expect(report.properties[0]).toMatchObject({ runs: 1, failure: { input: failure?.input } });
});

test("a token knows whether pins were on, and one from an earlier spec still finds the bug", async () => {
  const { dir } = new TallyFolder();
  await runCli(dir, ["author", "mistake", "lru-cache", "one-early", "--out", "a.ts"]);
  const grade = (...args: string[]) =>
    runCli(dir, ["grade", "lru-cache", "--file", "a.ts", "--json", ...args]);
  const first = async (...args: string[]) =>
    JSON.parse((await grade(...args)).stdout).properties[0];
  const { replay, failure } = await first("--no-pins", "--only", "matches-model");
  expect(await first("--replay", replay)).toMatchObject({ runs: 1, failure, replay });

  const misspelt = replay.slice(0, 40) + (replay[40] === "A" ? "B" : "A") + replay.slice(41);
  expect(await grade("--replay", misspelt)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("damaged"),
  });
  const token = (hash: string, property: string, path: string) =>
    deflateRawSync(JSON.stringify([1, "lru-cache", hash, property, 1, path])).toString("base64url");
  expect(await first("--replay", token("0", "matches-model", "0"))).toMatchObject({
    runs: 1,
    outcome: "violated",
  });
  expect(await first("--replay", token("0", "matches-model", "9:9999:0"))).toMatchObject({
    outcome: "violated",
  });
  const { properties, specHash } = JSON.parse(
    (await grade("--replay", token("0", "inclusion", "0"))).stdout,
  );
  expect(properties).toContainEqual(
    expect.objectContaining({ id: "large-caches", outcome: "violated" }),
  );
  expect(await grade("--replay", token(specHash, "matches-model", "9:9999:0"))).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("no longer has the input"),
  });
});
