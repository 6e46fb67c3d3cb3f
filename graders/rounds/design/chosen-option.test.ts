import { expect, test } from "vitest";
import { ATTRIBUTES } from "../../designs/task/attributes.ts";
import { chosenOption } from "./chosen-option.ts";

const OPTIONS = [
  "301, with the long URL in the Location header.",
  "200, with the long URL in a JSON body.",
  "302, with the long URL in the Location header.",
  "Nothing, not even a lock.",
  "A version number",
];

test.each([
  ["c", 2],
  ["I'd go with (b), I think", 1],
  ["302", 2],
  ["The second one.", 1],
  ["302 redirect", 2],
  ["a 302, so that the browser asks again", 2],
  ["a JSON body", 1],
  ["nothing", 3],
  ["I would use a version number because writes seldom clash", 4],
  [OPTIONS[0]!, 0],
])("%s picks option %i", (reply, index) => expect(chosenOption(reply, OPTIONS)).toBe(index));

test.each(["z", "the Location header", "not 301", "a lock", "307", "the", "?"])(
  "%s picks no option",
  (reply) => expect(chosenOption(reply, OPTIONS)).toBeUndefined(),
);

test("the words after a comma count, and words that several options have pick none", () => {
  const options = [
    "From a CDN, which asks our origin on each view.",
    "A CDN keeps each file for good.",
  ];
  expect(chosenOption("From the CDN, with immutable URLs.", options)).toBeUndefined();
  expect(chosenOption("a CDN", options)).toBeUndefined();
});

test.each([
  ["id", "Snowflake IDs, so they sort by time", "snowflake"],
  ["id", "We'd use random UUIDs", "uuid"],
  ["id", "UUIDs are too long, so something else", undefined],
  ["id", "the first 7 characters of a UUID", undefined],
  ["id", "Snowflake or UUID", undefined],
  ["id", "I wouldn't use Snowflake", undefined],
  ["guard", "A conditional update where status is free", "state"],
  ["guard", "optimistic locking", "version"],
  ["guard", "SELECT FOR UPDATE on the row", "lock"],
  ["key", "The client sends an idempotency key", "caller"],
  ["key", "The server makes an idempotency key for the client", undefined],
  ["fail", "fail open", "skip"],
  ["fail", "retry twice and fall back", undefined],
] as const)("asked for the %s, “%s” means %s", (name, reply, value) => {
  const { choices } = ATTRIBUTES[name];
  expect(Object.keys(choices)[chosenOption(reply, Object.values(choices)) ?? -1]).toBe(value);
});
