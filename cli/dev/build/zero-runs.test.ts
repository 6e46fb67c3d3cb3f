import { runInNewContext } from "node:vm";
import fc from "fast-check";
import { expect, test } from "vitest";
import { countZeros, RESTORE_ZEROS } from "./zero-runs.ts";

const restoreZeros = runInNewContext(`(${RESTORE_ZEROS})`) as (
  counted: Uint8Array,
  length: number,
) => Uint8Array;

test("any bytes come back", () => {
  const byte = fc.constantFrom(0, 0, 0, 0, 1, 253, 254, 255);
  const comesBack = fc.property(fc.array(byte, { maxLength: 60, size: "max" }), (bytes) => {
    expect([...restoreZeros(countZeros(Uint8Array.from(bytes)), bytes.length)]).toEqual(bytes);
  });
  fc.assert(comesBack, { seed: 1, numRuns: 50 });
});

test("five zeros are 1 + 2 × 2", () => {
  expect([...countZeros(Uint8Array.of(0, 0, 0, 0, 0, 7))]).toEqual([0, 1, 8]);
});
