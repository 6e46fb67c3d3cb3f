import { describe, expect, test } from "vitest";
import type { Quantity } from "./dimension.ts";
import { evaluateFormula } from "./evaluate-formula.ts";
import { FormulaError } from "./formula-error.ts";
import { parseFormula } from "./parse-formula.ts";

const VALUES: ReadonlyMap<string, Quantity> = new Map([
  ["dau", { value: 2e8, bytes: 0, seconds: 0 }],
  ["storage", { value: 6e12, bytes: 1, seconds: 0 }],
  ["writeRps", { value: 40, bytes: 0, seconds: -1 }],
]);

function compute(text: string): Quantity {
  return evaluateFormula(parseFormula(text), (name) => VALUES.get(name));
}

describe("valid formulas", () => {
  test.each([
    ["2 + 3 * 4", 14],
    ["(2 + 3) * 4", 20],
    ["2 - 3 - 4", -5],
    ["100 / 10 / 5", 2],
    ["2 ^ 3 ^ 2", 512],
    ["min(3, 1, 2)", 1],
    ["max(3, 1)", 3],
    ["ceil(1.2) + floor(1.8) + round(1.5)", 5],
    ["sqrt(16)", 4],
    ["log10(1000)", 3],
    ["ln(1)", 0],
    ["1.5e3", 1500],
    ["day / second", 86_400],
    ["year / day", 365],
    ["month / day", 30],
  ])("%s", (text, value) => {
    expect(compute(text)).toEqual({ value, bytes: 0, seconds: 0 });
  });

  test("dimensions follow the arithmetic", () => {
    expect(compute("storage * writeRps")).toMatchObject({ bytes: 1, seconds: -1 });
    expect(compute("storage / writeRps")).toMatchObject({ bytes: 1, seconds: 1 });
    expect(compute("storage / storage")).toMatchObject({ value: 1, bytes: 0, seconds: 0 });
    expect(compute("storage * storage")).toMatchObject({ bytes: 2, seconds: 0 });
    expect(compute("max(storage, storage * 2)")).toMatchObject({ value: 1.2e13, bytes: 1 });
  });

  test("lists each name that it uses once", () => {
    expect(parseFormula("dau * day + dau / second").names).toEqual(["dau", "day", "second"]);
  });
});

describe("invalid formulas", () => {
  test.each([
    ["", { rule: "formula-empty" }],
    ["   ", { rule: "formula-empty" }],
    ["constructor", { rule: "formula-unknown-name", params: { name: "constructor" } }],
    ["__proto__", { rule: "formula-stray-character", params: { character: "_" } }],
    ["toString(1)", { rule: "formula-unknown-function", params: { token: "toString" } }],
    ["a.b", { rule: "formula-stray-character", params: { character: "." } }],
    ["x = 1", { rule: "formula-stray-character", params: { character: "=" } }],
    ['"s"', { rule: "formula-stray-character" }],
    ["2 ** 3", { rule: "formula-unexpected-token", params: { token: "*" } }],
    ["-3", { rule: "formula-unexpected-token", params: { token: "-" } }],
    ["dau(1)", { rule: "formula-unknown-function", params: { token: "dau" } }],
    ["min(dau)", { rule: "formula-needs-two-arguments" }],
    ["sqrt(1, 2)", { rule: "formula-needs-one-argument" }],
    ["(dau", { rule: "formula-missing-symbol", params: { symbol: ")" } }],
    ["dau)", { rule: "formula-unexpected-token", params: { token: ")" } }],
    ["dau dau", { rule: "formula-unexpected-token", params: { token: "dau" } }],
    ["dau *", { rule: "formula-unfinished" }],
    ["1.2.3", { rule: "formula-stray-character", params: { character: "." } }],
    ["storage + writeRps", { rule: "formula-mixed-dimensions" }],
    ["min(dau, storage)", { rule: "formula-mixed-dimensions" }],
    ["storage ^ 0.5", { rule: "formula-needs-plain-number" }],
    ["2 ^ day", { rule: "formula-needs-plain-number" }],
    ["sqrt(storage)", { rule: "formula-needs-plain-number" }],
    ["1e999 * dau", { rule: "formula-not-finite" }],
    ["dau / 0", { rule: "formula-not-finite" }],
    ["sqrt(1 - 2)", { rule: "formula-not-finite" }],
    [`1${" + 1".repeat(50)}`, { rule: "figure-too-long", params: { maxLength: 200 } }],
    [`${"(".repeat(40)}1${")".repeat(40)}`, { rule: "formula-too-deep", params: { maxDepth: 32 } }],
    [`2${"^2".repeat(40)}`, { rule: "formula-too-deep", params: { maxDepth: 32 } }],
  ])("%s", (text, reason) => {
    expect(() => compute(text)).toThrow(FormulaError);
    expect(() => compute(text)).toThrow(
      expect.objectContaining({ reason: expect.objectContaining(reason) }),
    );
  });
});
