/** Scripts of calls for `circuit-breaker`. */
import fc from "fast-check";
import { arg, awkward, call, callAt, type Script, scripts, type Step } from "kata/harness";
import type { Outcome, Setup } from "./driver.ts";

type Story = Script<Setup, Step>;
const outcome = arg.each(["failure", "success", "ignore"]);

export const mixed = scripts<Setup>({
  setup: {
    windowSize: arg.wide([2, 1, 3, 4], awkward.count(4, 40)),
    minimumCalls: [2, 1, 3, 4],
    failureThreshold: arg.wide(
      [0.5, 1, 0.25, 0.75],
      awkward.count(1, 16).map((n) => n / 16),
    ),
    openMs: arg.wide(arg.oneOf([10], [1, 2 ** 32 + 5]), awkward.timeMs(1, 2 ** 33)),
    halfOpenCalls: arg.wide([2, 1, 3], awkward.count(1, 12)),
  },
  where: ({ minimumCalls, windowSize }) => minimumCalls <= windowSize,
  writes: {
    calls: [6, outcome, [1, 2, 3]],
    tryAcquire: [3, arg.newId()],
    settle: [5, arg.earlierId(5), outcome],
  },
  reads: { state: 2 },
  gapsMs: [0, 0, 0, 1, 9, 10],
  maxSteps: 40,
  maxSize: 300,
});

export const SIMPLE: Setup = {
  windowSize: 1,
  minimumCalls: 1,
  failureThreshold: 1,
  openMs: 10,
  halfOpenCalls: 1,
};
const story = (setup: Partial<Setup>, ...steps: Step[]): Story => ({
  setup: { ...SIMPLE, ...setup },
  steps,
});
const calls = (end: Outcome, count = 1): Step => call("calls", end, count);
const failAt = (atMs: number): Step => callAt(atMs, "calls", "failure", 1);
const statesAt = (...timesMs: number[]): Step[] => timesMs.map((atMs) => callAt(atMs, "state"));
const windowOf = (size: number, failureThreshold: number): Partial<Setup> => ({
  windowSize: size,
  minimumCalls: size,
  failureThreshold,
});

const closed = mixed.only("calls").with({ gapsMs: [] });

export const volumes = closed.with({
  setup: { windowSize: [10], minimumCalls: [4, 2, 7, 10] },
  // The fourth outcome completes the volume, and it is a success.
  stories: [story(windowOf(4, 0.5), calls("failure", 2), calls("ignore"), calls("success", 2))],
});

export const windows = closed.with({
  setup: { windowSize: [4, 7, 16, 40], minimumCalls: [4], failureThreshold: [0.5, 0.75, 15 / 16] },
  writes: { calls: [1, ["success", "failure"], [1, 2, 3, 5, 9, 20]] },
  stories: [
    // 30/37 and 13/16 both round to 81%, but 30/37 is smaller.
    story(windowOf(37, 13 / 16), calls("success", 7), calls("failure", 30), calls("failure")),
    // One failure short of the threshold, a recovery, and then the threshold.
    story(windowOf(600, 0.5), calls("failure", 299), calls("success", 700), calls("failure", 301)),
  ],
});

/** A slow call opens the breaker, and a late probe opens it again. */
export const boundaries = fc.constantFrom(10, 1, 2 ** 32 + 5).map((openMs) => {
  const againMs = 50 + openMs + 7;
  return story(
    { openMs },
    callAt(0, "tryAcquire", "A"),
    callAt(50, "settle", "A", "failure"),
    ...statesAt(49 + openMs, 50 + openMs),
    failAt(againMs),
    ...statesAt(againMs + openMs - 1, againMs + openMs),
  );
});

/** A probe ends, even twice, and then one caller too many asks for the other slots. */
export const probes = mixed.with({
  setup: { windowSize: [1], minimumCalls: [1] },
  stories: [2, 300, 7].flatMap((halfOpenCalls) =>
    outcome.usual.map((end) =>
      story(
        { halfOpenCalls },
        failAt(0),
        callAt(10, "tryAcquire", "A"),
        call("tryAcquire", "B"),
        call("settle", "A", end),
        call("settle", "A", end),
        calls("success", halfOpenCalls),
        call("settle", "B", "success"),
        call("state"),
      ),
    ),
  ),
});

/** A permit is settled one or 256 outages later, on a breaker that is half-open or closed again. */
export const lateResults = mixed.with({
  stories: [1, 256].flatMap((outages) => {
    const before = Array.from({ length: outages }, (_, i) => [
      failAt(10 * i),
      callAt(10 * i + 10, "calls", "success", 1),
    ]).flat();
    const halfOpen = [...before.slice(0, -1), callAt(10 * outages, "tryAcquire", "B")];
    return [before, halfOpen].flatMap((steps) =>
      outcome.usual.map((end) =>
        story(
          {},
          callAt(0, "tryAcquire", "A"),
          ...steps,
          call("settle", "A", end),
          calls("ignore"),
        ),
      ),
    );
  }),
});

export const logged = mixed.with({
  setup: { callback: ["logs"] },
  stories: [
    story(
      { callback: "logs" },
      call("tryAcquire", "A"),
      failAt(0),
      callAt(10, "settle", "A", "success"),
      call("state"),
    ),
  ],
});

const BUSY = ["reads the state", "throws", "takes a permit", "fails a call"] as const;
export const busyCallbacks = mixed.with({
  setup: { callback: BUSY },
  stories: BUSY.map((callback) =>
    story({ callback }, failAt(0), callAt(10, "tryAcquire", "A"), call("tryAcquire", "B")),
  ),
});

/** The clock steps back right after the call that found the breaker due. */
export const stepsBack = fc
  .constantFrom(1, 50)
  .map((backMs) =>
    story(
      {},
      failAt(100),
      callAt(110, "tryAcquire", "A"),
      callAt(110 - backMs, "settle", "A", "failure"),
      ...statesAt(119, 120),
    ),
  );
