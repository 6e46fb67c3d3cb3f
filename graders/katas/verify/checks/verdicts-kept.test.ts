import { rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { specHash } from "../../catalog/hash/spec-hash.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import type { Kata } from "../../../model/kata.ts";
import { OUT_OF_TIME } from "../../../model/verdict-record.ts";
import { GitRepository } from "../../../fixtures/git-repository.ts";
import { sampleVerdicts } from "../../../fixtures/sample-verdicts.ts";
import { recordVerdicts } from "../verdicts/verdict-file.ts";
import { verdictsKept } from "./verdicts-kept.ts";

const real = loadKata({ root: PACKAGE_ROOT }, "lru-cache");
const LATER = { verdict: "broken in run 4" };
let repository: GitRepository;
let kata: Kata;

const verdicts = (changes = {}) => sampleVerdicts(specHash(kata), changes);
const find = (changes = {}) =>
  verdictsKept
    .find(kata, verdicts(changes))
    .map((it) => it.message)
    .join();

beforeEach(() => {
  repository = new GitRepository();
  const { root } = repository;
  kata = {
    ...real,
    paths: { ...real.paths, solutionDir: root, verdicts: join(root, "verdicts.json") },
  };
  recordVerdicts(kata, verdicts());
  repository.commit();
});

test.each([
  [LATER, "wrong/fifo evicts: broken in run 3 then, broken in run 4 now"],
  [{ verdict: "held in 50 runs" }, "broken in run 3 then, held in 50 runs now"],
  [{ points: 90 }, "evicts: 100 points for rule 1 then, 90 points for rule 1 now"],
])("%j is a finding", (changes, difference) => {
  expect(find(changes)).toContain(difference);
});

test.each([
  ["the same verdicts", {}],
  ["an edited mistake", { ...LATER, code: "2" }],
  ["another mistake", { ...LATER, mistake: "wrong/lifo" }],
  ["a slow machine", { verdict: OUT_OF_TIME }],
])("no new version is needed for %s", (_, changes) => {
  expect(find(changes)).toBe("");
});

test.each([
  ["rewriting", () => recordVerdicts(kata, verdicts(LATER))],
  ["damaging", () => repository.write("verdicts.json", "<<<<<<< HEAD")],
  ["deleting", () => rmSync(kata.paths.verdicts)],
])("%s the record hides no change, and does not block undoing it", (_, tamper) => {
  tamper();
  repository.commit();
  expect(find(LATER)).toContain("judges differently");
  expect(find()).toBe("");
});

test("a new version may judge differently, unless it claims to be the same as the old one", () => {
  kata = { ...kata, manifest: { ...kata.manifest, specVersion: 99 } };
  expect(find(LATER)).toBe("");
  const facts = { commit: "0", reference: "0", subjects: 0, verdicts: 0, budgets: 0 };
  kata.manifest.sameAs = [{ ...facts, specHash: specHash(real), as: specHash(kata) }];
  expect(find(LATER)).toContain("judges differently");
});

test("a slow machine leaves the record as it is, and an edited mistake does not", () => {
  recordVerdicts(kata, verdicts({ verdict: OUT_OF_TIME }));
  expect(repository.git("diff", "--name-only")).toBe("");
  recordVerdicts(kata, verdicts({ code: "2" }));
  expect(repository.git("diff", "--name-only")).toBe("verdicts.json");
});
