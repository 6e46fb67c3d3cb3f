import { expect, test } from "vitest";
import { parseQuantity } from "../../../designs/quantity/parse-quantity.ts";
import { spokenFigure } from "./spoken-figure.ts";

test.each([
  ["10M a day is 116/s, times 10 is about 1200 per second", "rate", 1200],
  ["200M users, 5 each, so 1 billion", "count", 1e9],
  ["I think it's 6 TB, give or take", "bytes", 6e12],
  ["12 billion links over 10 years", "count", 12e9],
  ["1M a day is about 12 a second, times 3 for peak, so call it 35 bookings a second.", "rate", 35],
  ["12/s on average, which comes to 35/s at peak", "rate", 35],
  ["200M × 5", "count", 1e9],
  ["1,200/s?", "rate", 1200],
] as const)("%j", (text, kind, value) => {
  expect(parseQuantity(spokenFigure(text, kind), kind)).toMatchObject({ ok: true, value });
});

test("a comment on the figure stays off the sheet", () => {
  expect(spokenFigure("so around 100M rows per second. Way too much for SQL", "rate")).toBe(
    "100M rows per second",
  );
});
