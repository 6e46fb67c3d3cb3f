import { expect, test } from "vitest";
import { sampleReport } from "../e2e/sample-report.ts";
import { watchScreen } from "./watch-screen.ts";

const SCENE = { slug: "lru-cache", file: "/here/lru-cache.ts", clock: undefined, hasKeys: true };
const WHERE = { cwd: "/here", columns: 100, color: false };

test.each([
  ["grading", "Checking…"],
  ["timing", "All properties hold. Timing…"],
  ["done", "Waiting for a save of lru-cache.ts"],
  ["gone", "lru-cache.ts is gone. Waiting for it to come back."],
  ["broken", "The grade broke. Press r to try again, or save the file."],
] as const)("%s: the last report, what is going on, the keys", (state, what) => {
  const view = { state, report: sampleReport(), focus: "counts", note: "A note.", grades: 1 };
  const screen = watchScreen(view, SCENE, WHERE);
  expect(screen).toMatch(/^lru-cache {2}only counts\n/);
  expect(screen).toContain("✗ failed");
  expect(screen.includes("(the grade before)")).toBe(state === "grading" || state === "timing");
  expect(screen.split("\n").slice(-4)).toEqual([
    "A note.",
    what,
    expect.stringMatching(/^r\u00A0run · .* · q\u00A0quit$/),
    "",
  ]);
});
