import fc from "fast-check";
import { expect, test } from "vitest";
import { judge, meta } from "../fixtures/judge-property.ts";
import { Check } from "./check.ts";
import { runProperty } from "./run-property.ts";
import { withSweep } from "./sweep.ts";
import { within } from "./violation.ts";

const declare = (check: Check) => {
  const numbers = withSweep(fc.nat(9), () => [5, 700, 800]);
  check.property("p", { ...meta, once: [fc.constant(1)] }, numbers, (n) => within(n, 0, 99, "n"));
};

test("a sweep runs after the random and rare inputs, and its failure replays", async () => {
  const record = await judge(declare);
  expect(record).toMatchObject({ outcome: "violated", runs: 103, failure: { input: "700" } });
  const again = await judge(declare, { replay: { seed: record.seed, path: record.path! } });
  expect(again).toMatchObject({ runs: 1, failure: { input: "700" } });
});

test("another seed skips the sweep unless it is asked for, and so does a short trial", async () => {
  const check = new Check();
  declare(check);
  const plan = { slug: "toy", subjects: [], exports: [], seed: 2 };
  const run = (more: object) => runProperty({ name: "s", ...more }, check.runners[0]!, plan);
  expect(check.runners[0]!.declared.sweeps).toBe(true);
  expect(await run({ seed: 2 })).toMatchObject({ outcome: "held", runs: 101 });
  expect(await run({ seed: 2, repeatsSweeps: true })).toMatchObject({ outcome: "violated" });
  expect(await judge(declare, { runs: 20 })).toMatchObject({ outcome: "held", runs: 20 });
  expect(await judge(declare, { runs: 500 })).toMatchObject({ outcome: "violated", runs: 103 });
});
