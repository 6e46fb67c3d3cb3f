import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { loadKataAt } from "../../content/catalog/catalog.ts";
import { specHash } from "../../content/catalog/hash/spec-hash.ts";
import { PACKAGE_ROOT } from "../../content/catalog/paths.ts";
import { writeManifest } from "../../content/catalog/write-manifest.ts";
import type { Kata } from "../../content/model/kata.ts";
import { compareJudges, type JudgeComparison } from "./compare-judges.ts";

const TALLY = { chapter: "toys", slug: "tally" };
const folders: string[] = [];

/** A collection with the kata tally, judged by this build. `change` edits its spec. */
function collection(change: (spec: string) => string = (spec) => spec): string {
  const root = mkdtempSync(join(tmpdir(), "kata-judges-"));
  folders.push(root);
  cpSync(join(PACKAGE_ROOT, "graders/fixtures/root"), root, { recursive: true });
  symlinkSync(join(PACKAGE_ROOT, "dist"), join(root, "dist"), "junction");
  const { spec } = loadKataAt(root, TALLY).paths;
  writeFileSync(spec, change(readFileSync(spec, "utf8")));
  return root;
}

let kata: Kata;
beforeAll(() => {
  kata = loadKataAt(collection(), TALLY);
});
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true });
});

function compare(change: (spec: string) => string): Promise<JudgeComparison> {
  return compareJudges(kata, { root: collection(change), commit: "abcdef0", remove: () => {} });
}

const stored = (): unknown => loadKataAt(kata.root, TALLY).manifest.sameAs;

test("a spec that lets a wrong answer pass is not equal, and nothing is recorded", async () => {
  const { equal, differences } = await compare((spec) => {
    return spec.replace("fc.tuple(keys(), keys())", 'fc.constant(["same", "same"])');
  });
  expect(equal).toBeUndefined();
  expect(differences).toContain("wrong/first-letter words-are-apart: held then, broken now");
  expect(stored()).toBeUndefined();
});

test("a spec with the same verdicts but different points is not equal", async () => {
  const { equal, differences } = await compare((spec) => spec.replace("points: 50", "points: 40"));
  expect(equal).toBeUndefined();
  expect(differences).toEqual(["counts: 40 points then, 50 points now"]);
});

test("nothing is run if only comments, local names and layout differ", async () => {
  const { equal } = await compare((spec) =>
    spec.replaceAll(/\bwords\b(?!-)/g, "all").replaceAll(", {", ", // So:\n{"),
  );
  expect(equal).toMatchObject({ subjects: 0, verdicts: 0, budgets: 0 });
});

test("different code with the same verdicts is recorded with what was compared", async () => {
  const { equal, differences } = await compare((spec) =>
    spec.replace("other === word", "word === other"),
  );
  expect(differences).toEqual([]);
  expect(equal).toMatchObject({ commit: "abcdef0", subjects: 8, budgets: 0 });
  expect(stored()).toContainEqual(equal);
});

test("the records of the earlier commit are restored, unless they are dead", async () => {
  const root = collection((spec) => `${spec}\n// Another comment.\n`);
  const past = loadKataAt(root, TALLY);
  const facts = { commit: "0", reference: "0", subjects: 0, verdicts: 0, budgets: 0 };
  const live = { ...facts, specHash: "older", as: specHash(past) };
  const dead = { ...facts, specHash: "oldest", as: "gone" };
  writeManifest(past.paths.manifest, () => ({ sameAs: [dead, live] }));
  const current = loadKataAt(collection(), TALLY);
  const { equal } = await compareJudges(current, { root, commit: "abcdef0", remove: () => {} });
  expect(loadKataAt(current.root, TALLY).manifest.sameAs).toEqual([live, equal]);
});
