import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { judgeOnce } from "./judge-budgets.ts";

const root = fileURLToPath(new URL("../../../fixtures/root", import.meta.url));
const shelf = loadKata({ root }, "shelf");

const wrong = (id: string): string => `${shelf.paths.wrongDir}/${id}.ts`;

const outcomes = async (file: string, options: { only?: string[]; planted?: boolean }) =>
  (await judgeOnce(shelf, file, options)).map(({ id, outcome }) => `${id} ${outcome}`);

test("only the named budgets are judged, whatever their kind", async () => {
  expect(await outcomes(wrong("set"), { only: ["bytes"] })).toEqual(["bytes over"]);
  expect(await outcomes(wrong("compares"), { only: ["comparisons"] })).toEqual([
    "comparisons over",
  ]);
});

test("the reference is within the named budgets", async () => {
  expect(await outcomes(shelf.reference.file, { only: ["comparisons", "bytes"] })).toEqual([
    "comparisons within",
    "bytes within",
  ]);
});

test("a planted cost is over every limit", async () => {
  expect(await outcomes(shelf.reference.file, { planted: true })).toEqual([
    "has-grows over",
    "comparisons over",
    "bytes over",
  ]);
});
