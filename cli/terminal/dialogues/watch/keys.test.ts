import { expect, test } from "vitest";
import { keyHelp, mainKeys } from "./keys.ts";

test("offers the debugger in TypeScript only", () => {
  expect(mainKeys("typescript").map(([key]) => key)).toEqual(["d", "p", "h", "s", "?", "q"]);
  expect(mainKeys("python").map(([key]) => key)).toEqual(["p", "h", "s", "?", "q"]);
  expect(keyHelp("typescript")).toContain("debugger");
  expect(keyHelp("python")).not.toContain("debug");
});
