import { runInNewContext } from "node:vm";
import fc from "fast-check";
import { expect, test } from "vitest";
import { RESTORE_BYTES, sortBlock } from "./block-sort.ts";

const restoreBytes = runInNewContext(`(${RESTORE_BYTES})`) as (
  ranks: Uint8Array,
  firstRow: number,
) => Uint8Array;

test("any bytes come back", () => {
  const anyBytes = fc.array(fc.constantFrom(0, 1, 97, 255), { maxLength: 40, size: "max" });
  const comesBack = fc.property(anyBytes, (bytes) => {
    const { ranks, firstRow } = sortBlock(Uint8Array.from(bytes));
    expect([...restoreBytes(ranks, firstRow)]).toEqual(bytes);
  });
  fc.assert(comesBack, { seed: 1, numRuns: 20, examples: [[[]], [[0, 0, 0]], [[255]]] });
});

test("a repeated word becomes one run of zeros for each letter", () => {
  const word = "abcd";
  const { ranks } = sortBlock(Buffer.from(word.repeat(100)));
  expect(ranks.filter((rank) => rank > 0)).toHaveLength(word.length);
});
