import { expect, test } from "vitest";
import { TOYS } from "../../../fixtures/toys.ts";
import { loadKata } from "../../catalog/catalog.ts";
import { runExamples } from "./run-examples.ts";

const tally = loadKata({ root: TOYS }, "tally");

test("example tests that run for longer than their limit are stopped", async () => {
  // This passes after a wait that is within the default limit.
  const testsFor = () => `import { test } from "vitest";
    test("waits", () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30_000));`;
  const { signal } = new AbortController();
  const end = await runExamples(tally, [tally.reference], signal, testsFor, 500);
  expect(end).toMatchObject({ reason: "timed-out", tests: [] });
});
