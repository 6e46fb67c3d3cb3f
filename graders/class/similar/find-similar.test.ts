import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { loadKata } from "../../katas/catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { findSimilar } from "./find-similar.ts";

const kata = loadKata({ root: PACKAGE_ROOT }, "lru-cache");
const read = (file: string) => readFileSync(file, "utf8");
const REFERENCE = read(kata.reference.file);
const OTHER_KATA = read(loadKata({ root: PACKAGE_ROOT }, "token-bucket").reference.file);

function between(a: string, b: string) {
  const students = [
    { student: "a", source: a },
    { student: "b", source: b },
  ];
  return findSimilar(kata, students).flatMap((pair) => (pair.isPublished ? [] : pair.kind));
}

test("names, comments, strings and layout do not hide a copy", () => {
  const disguised = REFERENCE.replace(/\/\*[^]*?\*\//g, "// mine")
    .replaceAll("key", "k")
    .replaceAll("this.#", "this.#my")
    .replaceAll("const ", "let ")
    .replaceAll('"', "'")
    .replaceAll(";\n", "\n\n");
  expect(between(REFERENCE, REFERENCE)).toEqual(["identical"]);
  expect(between(REFERENCE, disguised)).toEqual(["renamed"]);
});

test("padding does not hide a copy", () => {
  expect(between(REFERENCE, OTHER_KATA + REFERENCE)).toEqual(["near-identical"]);
});

test("unrelated code and untouched stubs are not reported", () => {
  expect(between(REFERENCE, OTHER_KATA)).toEqual([]);
  expect(between(read(kata.paths.stub), read(kata.paths.stub))).toEqual([]);
});

test.each(["solutions/caching/lru-cache/solution.ts", "spec/caching/lru-cache/model.ts"])(
  "a copy of %s is found",
  (other) => {
    const source = `${read(join(PACKAGE_ROOT, other))}\nconst mine = 1;`;
    expect(findSimilar(kata, [{ student: "a", source }])).toMatchObject([
      { other, isPublished: true },
    ]);
  },
);
