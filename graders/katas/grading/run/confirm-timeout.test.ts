import { expect, test } from "vitest";
import { withConfirmedTimeout } from "./confirm-timeout.ts";
import type { ProcessEnd } from "./contained-process.ts";

const ended = { code: null, signal: null, output: "" };
const passed = { place: "", process: { ...ended, reason: "exited" } as ProcessEnd };
const timedOut = (place: string, doubt?: ProcessEnd["doubt"]) => ({
  place,
  process: { ...ended, reason: "timed-out", ...(doubt && { doubt }) } as ProcessEnd,
});

test.each([
  ["a measured timeout is final", [timedOut("a")], timedOut("a")],
  ["a starved run is not repeated", [timedOut("a", "starved")], timedOut("a", "starved")],
  ["a second run that finishes counts", [timedOut("a", "estimated"), passed], passed],
  [
    "two timeouts at the same place confirm it",
    [timedOut("a", "estimated"), timedOut("a", "estimated")],
    timedOut("a"),
  ],
  [
    "timeouts at different places prove nothing",
    [timedOut("a", "estimated"), timedOut("b", "estimated")],
    timedOut("b", "estimated"),
  ],
])("%s", async (_, runs, expected) => {
  const remaining = [...runs];
  const next = () => Promise.resolve(remaining.shift()!);
  expect(await withConfirmedTimeout(next, ({ place }) => place)).toEqual(expected);
  expect(remaining).toEqual([]);
});
