import { expect, test } from "vitest";
import { busyClock, coreShare } from "./core-share.ts";

/** The clock of a thread that runs for `runMs`, then waits for `waitMs`, again and again. */
function thread({ runMs = 4, waitMs = 0, tickMs = 0.1 }) {
  let reads = 0;
  return () => {
    const ranMs = (reads += 1) * 0.01;
    const realMs = ranMs + Math.floor(ranMs / runMs) * waitMs;
    return Math.floor(realMs / tickMs) * tickMs;
  };
}

test.each([0.1, 1, 16.7])("an idle machine gives a whole core, with ticks of %f ms", (tickMs) => {
  expect(coreShare(100, thread({ tickMs }))).toBe(1);
});

test.each([
  [4, 0.1, 1 / 2],
  [12, 0.1, 1 / 4],
  [36, 0.1, 1 / 10],
  [1_000, 0.1, 1 / 20],
])("waits of %i ms after every 4 ms are seen", (waitMs, tickMs, share) => {
  expect(coreShare(100, thread({ waitMs, tickMs }))).toBeCloseTo(share, 1);
});

test("a coarse clock errs toward a busier machine", () => {
  const share = coreShare(100, thread({ waitMs: 12, tickMs: 1 }));
  expect(share).toBeLessThanOrEqual(1 / 4);
  expect(share).toBeGreaterThan(1 / 8);
});

test("the busy clock advances by the share of a core, and leaves out its own probes", () => {
  let [realMs, share] = [0, 1];
  const now = busyClock(
    () => realMs,
    () => ((realMs += 50), share),
  );
  realMs += 100;
  expect(now()).toBe(100);
  share = 0.25;
  realMs += 4_000;
  expect(now()).toBe(1_100);
  realMs += 100;
  expect(now()).toBe(1_125);
});
