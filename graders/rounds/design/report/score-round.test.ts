import { expect, test } from "vitest";
import { isAbandoned } from "./score-round.ts";

test.each([
  [43, 2, true],
  [43, 14, true],
  [43, 15, false],
  [90, 2, false],
])("%i points after %i of 45 minutes is abandoned: %s", (points, minutes, expected) => {
  expect(isAbandoned(points, minutes, 45)).toBe(expected);
});
