import { expect, test } from "vitest";
import type { Verification } from "../../../graders/katas/verify/verify-kata.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

test("a failure prints its claim first", async () => {
  const place = await PackFolder.create("acme");
  await place.asCollection(["mistake", "high-water-mark", "starts-below", "--out", "a.ts"]);
  const { stdout } = await place.asCollection(["grade", "high-water-mark", "--file", "a.ts"]);
  expect(stdout).toMatch(
    /starts-at-zero {2}violated\n {2}Goal +a new mark stands at 0\n {2}Rule 1/,
  );
});

/** Each test takes a full proof, so the pack has all its flaws at once. */
async function flawedPack(): Promise<PackFolder> {
  const place = await PackFolder.create("acme");
  const spec = `spec/${EXAMPLE}/high-water-mark.spec.ts`;
  place.edit(spec, 'claim: "a new mark stands at 0", ', "");
  place.edit(spec, "length: 400", "length: 4");
  // The stock mistake late-alias applies to options, and the spec passes none.
  place.edit(
    `solutions/${EXAMPLE}/solution.ts`,
    "  advance(",
    "  constructor(_options?: object) {}\n\n  advance(",
  );
  return place;
}

async function verify(place: PackFolder): Promise<Verification | undefined> {
  const { stdout } = await place.kata(["--pack", "../acme", "verify", "acme", "--json"]);
  return (JSON.parse(stdout) as { results: Verification[] }).results[0];
}

const NO_CLAIM = { message: "no claim: starts-at-zero" };
const survivor = (about: string) => ({ check: "stock-mistakes", about });

test("a missing claim and surviving stock mistakes are findings, late-alias too if a rule forbids it", async () => {
  const place = await flawedPack();
  place.edit(`katas/${EXAMPLE}/README.md`, "is 0.", "is 0 ([S2](../../RULES.md)).");
  const result = await verify(place);
  expect(result).toMatchObject({
    findings: [NO_CLAIM, survivor("tires"), survivor("late-alias")],
    remarks: [],
  });
  expect(result?.stock).toContainEqual({
    id: "ages",
    fate: "does-not-apply",
    why: "the reference reads no clock",
  });
});

test("in format 1 they are only remarks, and late-alias is not even that without such a rule", async () => {
  const place = await flawedPack();
  place.flatten();
  const result = await verify(place);
  expect(result).toMatchObject({ findings: [], remarks: [NO_CLAIM, survivor("tires")] });
  expect(result?.stock).toContainEqual({ id: "late-alias", fate: "survived", isAllowed: true });
});
