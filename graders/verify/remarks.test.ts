import { expect, test } from "vitest";
import type { Kata } from "../content/model/kata.ts";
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
