import { expect, test } from "vitest";
import { checkInBatches } from "./check-in-batches.ts";

const optional = Array.from({ length: 20 }, (_, at) => `kata-${at}`);
const KATAS = { required: ["kata-1"], optional };

function run(batchesInTime: number, broken?: string) {
  const checked: string[] = [];
  let batches = 0;
  const passes = (slugs: readonly string[]): boolean => {
    checked.push(...slugs);
    return !slugs.some((slug) => slug === broken);
  };
  return { left: checkInBatches(KATAS, passes, () => batches++ < batchesInTime), checked };
}

test("with enough time, each kata is checked once", () => {
  const { left, checked } = run(Infinity);
  expect(left).toBe(0);
  expect(checked.toSorted()).toEqual(optional.toSorted());
});

test("required katas are checked even without time, and the others are counted", () => {
  expect(run(0)).toEqual({ left: 19, checked: ["kata-1"] });
  const { left, checked } = run(1);
  expect(checked.slice(0, 3)).toEqual(["kata-1", "kata-0", "kata-2"]);
  expect(left).toBe(optional.length - checked.length);
});

test.each(["kata-1", "kata-19"])("a fault in %s fails the check", (broken) => {
  expect(run(Infinity, broken).left).toBe("failed");
});
