import { mkdirSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../files/scratch-folder.ts";
import { TOYS } from "../../fixtures/toys.ts";
import type { Kata } from "../../model/kata.ts";
import { kataPaths } from "../catalog/paths.ts";
import { wrongsKilled } from "./checks/wrongs-killed.ts";
import type { Evidence } from "./evidence.ts";
import { separateRemarks } from "./remarks.ts";

const KATA = { paths: { isFlat: false }, manifest: {} } as Kata;
const PROPERTY = { id: "a", rules: [1], points: 100, runs: 1, limitMs: 1, random: true };
const [OLDER, NEWER] = ["tires", "overflows"].map((about) => {
  return { check: "stock-mistakes", file: "", line: 1, message: "", fix: "", about };
});

test("a stock mistake that a sweep should catch is a finding only in a spec that has one", () => {
  const found = [OLDER!, NEWER!];
  expect(separateRemarks(KATA, found, [PROPERTY])).toEqual({ findings: [OLDER], remarks: [NEWER] });
  expect(separateRemarks(KATA, found, [PROPERTY, { ...PROPERTY, sweeps: true }])).toEqual({
    findings: found,
    remarks: [],
  });
});

test("a counterexample that the reference fails is a finding only in a built-in kata", () => {
  const found = [{ ...OLDER!, check: "counterexamples" }];
  expect(separateRemarks({ ...KATA, root: PACKAGE_ROOT }, found, []).findings).toEqual(found);
  expect(separateRemarks({ ...KATA, root: TOYS }, found, []).remarks).toEqual(found);
});

test.each([
  ['arg.value(["x"])', "remarks"],
  ['arg.value(["x", FRAGILE_TEXT])', "findings"],
])("in a spec with %s, rewrites-text is among the %s", (source, list) => {
  const root = makeScratchFolder("remarks");
  onTestFinished(() => removeScratchFolder(root));
  const paths = kataPaths(root, "toys", "notes");
  for (const folder of [paths.kataDir, paths.specDir]) mkdirSync(folder, { recursive: true });
  writeFileSync(paths.spec, source);
  const kata = { ...KATA, paths };
  const found = [{ ...OLDER!, about: "rewrites-text" }];
  expect(separateRemarks(kata, found, [{ ...PROPERTY, sweeps: true }])).toEqual({
    findings: [],
    remarks: [],
    [list]: found,
  });
});

test.each([
  [10, 2, [], []],
  [9, 2, ["every-seed"], []],
  [9, 1, [], ["every-seed"]],
  [8, 1, ["wrongs-killed"], []],
])(
  "a mistake caught at %i of 10 seeds, under judge version %i",
  (broken, judgeVersion, ...expected) => {
    const kata = { ...KATA, manifest: { judgeVersion }, wrongs: [{ name: "w", killedBy: ["a"] }] };
    const matrix = { w: [{ killer: "a", seeds: { broken, of: 10 } }] };
    const evidence = { kata, depth: "full", matrix, budgets: {} } as unknown as Evidence;
    const { findings, remarks } = separateRemarks(evidence.kata, wrongsKilled.find(evidence), []);
    expect([findings, remarks].map((all) => all.map(({ check }) => check))).toEqual(expected);
  },
);
