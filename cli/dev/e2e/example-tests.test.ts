import { expect, test } from "vitest";
import type { Verification } from "../../../graders/katas/verify/verify-kata.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

const TESTS = `katas/${EXAMPLE}/examples.test.ts`;

async function findings(place: PackFolder) {
  const { stdout } = await place.kata([
    "--pack",
    "../acme",
    "author",
    "verify",
    "acme",
    "--quick",
    "--json",
  ]);
  return (JSON.parse(stdout) as { results: Verification[] }).results[0]?.findings;
}

test("every right answer must pass the example tests, and the stub none", async () => {
  const place = await PackFolder.create("acme");
  place.edit(TESTS, "toThrow(RangeError)", "toThrow()");
  place.edit(TESTS, "toBe(7)", "toBe(3)");
  expect(await findings(place)).toMatchObject([
    { check: "examples", line: 15, message: 'the stub passes "refuses a negative offset"' },
    { line: 8, message: expect.stringMatching(/^reference fails .* expected 7 to be 3/) },
    { line: 8, message: expect.stringMatching(/^alt\/compare-after fails/) },
  ]);
});

test.each([
  ["throw new Error('oops');", "examples", /do not finish: oops/],
  ["for (const n of '1234') test(n, () => new HighWaterMark().value());", "examples", /is 7/],
  ['import { vi } from "vitest";', "forbidden-apis", /vitest/],
  ['import * as all from "vitest";', "forbidden-apis", /vitest/],
  ['import "node:fs";', "forbidden-apis", /node:fs/],
])("example tests with %s are refused", async (code, check, message) => {
  const place = await PackFolder.create("acme");
  place.edit(TESTS, 'test("starts', `${code}\ntest("starts`);
  expect(await findings(place)).toMatchObject([{ check, message: expect.stringMatching(message) }]);
});
