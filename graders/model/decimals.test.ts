import { expect, test } from "vitest";
import { decimals } from "./decimals.ts";

test.each([
  [-0.004, 2, "0.00"],
  [-0, 1, "0.0"],
  [-0.4, 0, "0"],
  [-0.006, 2, "-0.01"],
  [1.5, 2, "1.50"],
])("%d to %i places is %s", (value, digits, text) => {
  expect(decimals(value, digits)).toBe(text);
});
