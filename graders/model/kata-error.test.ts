import { expect, test } from "vitest";
import { KataError } from "./kata-error.ts";

test("an error fills in the table's message and hint, and omits missing parameters", () => {
  const { message, hint, exit } = new KataError("unknown-property", { slug: "lru", property: "x" });
  expect([message, hint, exit]).toEqual([
    'The kata lru has no property "x".',
    "See them all: kata author where lru",
    2,
  ]);
});
