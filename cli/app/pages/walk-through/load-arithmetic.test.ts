import { expect, test } from "vitest";
import { openWalkThrough } from "../../../../graders/worksheets/open-walk-through.ts";
import { openSystem } from "../../../../graders/designs/authoring/open/open-system.ts";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { loadArithmetic } from "./load-arithmetic.ts";

test("an overload is broken down, and another problem is not", async () => {
  const system = await openSystem(PACKAGE_ROOT, "twitter");
  const [retry, overload] = openWalkThrough(PACKAGE_ROOT, system)!.stages;
  expect(loadArithmetic(system, retry!.design)).toBe("");
  // 5 million users open 10 feeds a day, and twice as many at the peak. Each follows 200 accounts.
  expect(loadArithmetic(system, overload!.design)).toContain(
    "**Read the feed**, step “read tweets”: 1.16 K requests/s × 200 per request = 231 K/s",
  );
});
