import fc from "fast-check";
import { expect, test } from "vitest";
import { call } from "../calls.ts";
import { sweepOf } from "../sweep.ts";
import * as arg from "./arg.ts";
import { scripts } from "./scripts.ts";

test("withoutSweep keeps the random scripts, and drops the sweep with its stories", () => {
  const mixed = scripts({
    writes: { set: [3, arg.key(), arg.value()] },
    reads: { get: [1, arg.key()] },
    stories: [{ setup: {}, steps: [call("set", "a", 1)] }],
  });
  const sampling = { seed: 1, numRuns: 30 };
  expect(fc.sample(mixed.withoutSweep(), sampling)).toEqual(fc.sample(mixed, sampling));
  expect(sweepOf(mixed)).toBeDefined();
  expect(sweepOf(mixed.withoutSweep())).toBeUndefined();
});
