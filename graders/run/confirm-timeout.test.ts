import { expect, test } from "vitest";
import { confirmingTimeout } from "./confirm-timeout.ts";
import type { ProcessEnd } from "./contained-process.ts";

const ended = { code: null, signal: null, output: "" };
const passed = { place: "", process: { ...ended, reason: "exited" } as ProcessEnd };
const late = (place: string, doubt?: ProcessEnd["doubt"]) => ({
  place,
  process: { ...ended, reason: "timed-out", ...(doubt && { doubt }) } as ProcessEnd,
});

test.each([
  ["a measured timeout stands", [late("a")], late("a")],
  ["a starved run is not repeated", [late("a", "starved")], late("a", "starved")],
  ["a second run that finishes counts", [late("a", "estimated"), passed], passed],
  ["the same place twice is proof", [late("a", "estimated"), late("a", "estimated")], late("a")],
  [
    "two places prove nothing",
    [late("a", "estimated"), late("b", "estimated")],
    late("b", "estimated"),
  ],
])("%s", async (_, runs, expected) => {
  const left = [...runs];
  const next = () => Promise.resolve(left.shift()!);
  expect(await confirmingTimeout(next, ({ place }) => place)).toEqual(expected);
  expect(left).toEqual([]);
});
