import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { BUILT } from "../../catalog/paths.ts";

test("the bundled worker loads fast-check while its own timers stand in for the real ones", () => {
  expect(readFileSync(BUILT.specWorker, "utf8")).toMatch(
    /setTimeout: startTimer,[^;]*;\s*await import\("[^"]*fast-check[^"]*"\).*\s*Object\.assign\(globalThis, real\)/,
  );
});
