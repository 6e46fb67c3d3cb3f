import { expect, test } from "vitest";
import { foldRepeats } from "./fold-repeats.ts";

test("folds a long run of equal steps, and keeps the numbers of the others", () => {
  expect(foldRepeats(["a", "a", "b", "b", "b", "b", "b", "c"])).toEqual([
    { text: "a", index: 0 },
    { text: "a", index: 1 },
    { text: "5 times: b", index: 2 },
    { text: "c", index: 7 },
  ]);
});
