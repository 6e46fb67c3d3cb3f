import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { kataPaths } from "../../catalog/paths.ts";
import type { Kata } from "../../../model/kata.ts";
import { applyWaivers } from "../waivers.ts";
import { requiredMistakes } from "./required-mistakes.ts";

const root = mkdtempSync(join(tmpdir(), "kata-required-"));
afterAll(() => rmSync(root, { recursive: true }));

/** Checks a kata that has this reference and no mistakes. */
async function check(source: string, waivers: Kata["manifest"]["waivers"] = []) {
  const reference = join(root, "solution.ts");
  writeFileSync(reference, source);
  const paths = { ...kataPaths(root, "toys", "toy"), reference, manifest: reference };
  const kata = {
    root,
    paths,
    manifest: { waivers },
    reference: { file: reference },
    alternatives: [],
  } as unknown as Kata;
  return applyWaivers(kata, await requiredMistakes.find(kata), { isComplete: true });
}

async function requiredFor(source: string): Promise<(string | undefined)[]> {
  return (await check(source)).findings.map(({ about }) => about);
}

const REFUSE = "if (n < 0) throw new RangeError();";

test.each([
  ["a method", `export class A { add(n) { ${REFUSE} this.sum += n } }`],
  ["a collection", `export class A { add(n) { ${REFUSE} this.all.push(n) } }`],
  ["an alias", `export class A { add(n) { ${REFUSE} const it = this.all.get(n); it.count++ } }`],
  ["a helper", `function ok(n) { ${REFUSE} } export class A { add(n) { ok(n); this.n = n } }`],
  ["a private method", `export class A { #ok(n) { ${REFUSE} } add(n) { this.#ok(n); this.n++ } }`],
  ["a callback", `const ok = (n) => { ${REFUSE} }; class A { add(a) { a.map(ok); this.a = a } }`],
  ["a closure", `export function a() { let sum = 0; return (n) => { ${REFUSE} sum += n } }`],
  ["a rejection", "class A { add() { this.n++; return Promise.reject(new TypeError()) } }"],
  ["a reference that does not parse", "export class {"],
])("mutates-then-throws is required for %s", async (_, source) => {
  expect(await requiredFor(source)).toContain("mutates-then-throws");
});

test.each([
  ["a pure function", `export function a(n) { ${REFUSE} const all = []; all.push(n++) }`],
  ["a constructor", `class A { constructor(n) { ${REFUSE} this.n = n } add() { this.n++ } }`],
  ["a query", `class A { at(n) { ${REFUSE} return this.all.push } add() { this.n++ } }`],
])("mutates-then-throws is not required if only %s throws", async (_, source) => {
  expect(await requiredFor(source)).toEqual(["no-validation", "no-copies", "module-state"]);
});

test("no-validation needs a reference that refuses something", async () => {
  expect(await requiredFor("export const a = (n) => n")).toEqual(["no-copies", "module-state"]);
});

test("no-copies is not required of a cluster node", async () => {
  expect(await requiredFor("export function createNode() {}")).toEqual(["module-state"]);
});

test("a waiver that is not needed stays valid", async () => {
  const waiver = { check: "required-mistakes", about: "mutates-then-throws", reason: "No state." };
  const { findings, waived } = await check("export function createNode() {}", [waiver]);
  expect(findings).toMatchObject([{ about: "module-state" }]);
  expect(waived).toMatchObject([{ finding: { about: waiver.about }, reason: waiver.reason }]);
  expect(waived[0]?.finding).not.toHaveProperty("isExempt");
});
