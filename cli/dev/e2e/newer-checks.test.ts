import { expect, test } from "vitest";
import type { Verification } from "../../../graders/index.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

test("a failure prints its claim first", async () => {
  const place = await PackFolder.create("acme");
  await place.asCollection(["mistake", "high-water-mark", "starts-below", "--out", "a.ts"]);
  const { stdout } = await place.asCollection(["grade", "high-water-mark", "--file", "a.ts"]);
  expect(stdout).toMatch(
    /starts-at-zero {2}violated\n {2}Claim +a new mark stands at 0\n {2}Rule 1/,
  );
});

test("a missing claim and a surviving stock mistake are findings, but only remarks in format 1", async () => {
  const place = await PackFolder.create("acme");
  const spec = `spec/${EXAMPLE}/high-water-mark.spec.ts`;
  place.edit(spec, 'claim: "a new mark stands at 0", ', "");
  place.edit(spec, "length: 400", "length: 4");
  const verify = async () => {
    const { stdout } = await place.kata(["--pack", "../acme", "verify", "acme", "--json"]);
    return (JSON.parse(stdout) as { results: Verification[] }).results[0];
  };
  const found = [
    { message: "no claim: starts-at-zero" },
    { check: "stock-mistakes", about: "tires" },
  ];
  const strict = await verify();
  expect(strict).toMatchObject({ findings: found, remarks: [] });
  expect(strict?.stock).toContainEqual({
    id: "ages",
    fate: "does-not-apply",
    why: "the reference reads no clock",
  });
  place.flatten();
  expect(await verify()).toMatchObject({ findings: [], remarks: found });
});

test("late-alias must be caught only if a rule forbids it", async () => {
  const place = await PackFolder.create("acme");
  place.edit(
    `solutions/${EXAMPLE}/solution.ts`,
    "  advance(",
    "  constructor(_options?: object) {}\n\n  advance(",
  );
  const verify = async () => {
    const args = ["--pack", "../acme", "verify", "acme", "--fresh", "--json"];
    const { results } = JSON.parse((await place.kata(args)).stdout) as { results: Verification[] };
    return results[0]?.findings.map(({ about }) => about);
  };
  expect(await verify()).toEqual([]);
  place.edit(`katas/${EXAMPLE}/README.md`, "is 0.", "is 0 ([S2](../../RULES.md)).");
  expect(await verify()).toEqual(["late-alias"]);
});
