import { expect, test } from "vitest";
import { plural } from "./plural.ts";

test("only a count of one takes the singular", () => {
  expect([0, 1, 2].map((count) => plural(count, "kata"))).toEqual(["katas", "kata", "katas"]);
});

test("an irregular plural can be passed in", () => {
  expect([1, 2].map((count) => plural(count, "entry", "entries"))).toEqual(["entry", "entries"]);
});
