import { expect, test } from "vitest";
import { namedBoxes } from "./named-boxes.ts";

const BOXES = [
  { name: "Feed cache", kind: "cache" },
  { name: "Tweet cache", kind: "cache" },
  { name: "Tweets DB", kind: "sql" },
] as const;

test.each([
  ["the tweet cache, I think", ["Tweet cache"]],
  ["feeds", ["Feed cache"]],
  ["the database", ["Tweets DB"]],
  ["Postgres", ["Tweets DB"]],
  ["a cache", []],
])("%j names %j", (text, names) => {
  expect(namedBoxes(text, BOXES)).toEqual(names);
});
