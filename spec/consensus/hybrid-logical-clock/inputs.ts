/** Runs of several clocks, and scripts for one. */
import fc from "fast-check";
import { arg, awkward, callAt, type Script, scripts, type Step, withSweep } from "kata/harness";
import { runs } from "../message-runs/runs.ts";

export interface Setup {
  readonly maxDriftMs: number;
}
type Story = Script<Setup, Step>;

/** Each event has a reading of its own, so clocks disagree, stand still and step back. */
export const skewedRuns = runs({
  detail: fc.constantFrom(10, 10, 11, 12, 15, 20, 40),
  describe: ({ node, heard }, nowMs) =>
    `${node}.${heard ? `receive(stamp of ${heard})` : "tick()"} with its clock at ${nowMs}`,
});

/** Calls on a clock that tolerates 5 ms of drift. `receive` takes a stamp's `wall` and `logical`. */
function calls(aheadMs: number[], logical: number[], ...stories: Story[]): fc.Arbitrary<Story> {
  const all = scripts<Setup>({
    setup: { maxDriftMs: [5] },
    writes: {
      tick: [1],
      receive: [2, arg.instant(aheadMs), arg.wide(logical, awkward.count(0, 65_000))],
    },
    gapsMs: [0, 0, 1, 4, -3],
    maxSteps: 25,
  });
  // The statement rules out a reading of 0, which is where the usual sweep starts.
  const allowed = all.filter(({ steps }) => steps.every(({ atMs }) => atMs !== 0));
  return withSweep(allowed, () => stories);
}

const receiveAt = (atMs: number, wall: number, logical: number): Step =>
  callAt(atMs, "receive", wall, logical);
const story = (maxDriftMs: number, ...steps: Step[]): Story => ({ setup: { maxDriftMs }, steps });

/** Bursts of four events, 50 days apart. */
const longLife = Array.from({ length: 500 }, (_, i) => {
  const atMs = 100 + Math.floor(i / 4) * 2 ** 32;
  return i % 3 === 0 ? callAt(atMs, "tick") : receiveAt(atMs, atMs + (i % 5) - 2, i % 7);
});

export const mixed = calls(
  [0, 1, 4, -1, -20],
  [0, 1, 7, 300],
  story(5, ...longLife),
  story(5, receiveAt(1, 0, 0), receiveAt(1e14, 1e14, 0), callAt(1, "tick")),
);

/** Stamps far behind, far ahead and around the limit, with an empty counter or a full one. */
const aroundLimits = [0, 1, 49, 60_001, 86_400_000].flatMap((maxDriftMs) =>
  [0, 65_535].map((logical) => {
    const leadsMs = [
      -3e9,
      -1e12,
      3e9,
      2 ** 32,
      maxDriftMs + 1,
      maxDriftMs,
      maxDriftMs,
      maxDriftMs + 1,
    ];
    return story(
      maxDriftMs,
      ...leadsMs.map((leadMs) => receiveAt(1.7e12, 1.7e12 + leadMs, logical)),
    );
  }),
);

export const drifting = calls(
  [5, 6, 0, 9, -9],
  [0, 3],
  story(0, receiveAt(10, 11, 0), receiveAt(10, 10, 0)),
  story(1e9, receiveAt(10, 1e9 + 11, 0), receiveAt(10, 1e9 + 10, 0)),
  story(5, callAt(50, "tick"), callAt(10, "tick"), receiveAt(10, 9, 0), receiveAt(10, 16, 0)),
  story(5, receiveAt(50, 56, 0), callAt(10, "tick")),
  ...aroundLimits,
);

export const nearlyFull = calls(
  [0, 1, -1],
  [65_535, 65_534, 65_533],
  story(
    0,
    receiveAt(1.7e12, 1.7e12, 65_534),
    ...[0, 0, 1, 2].map((ms) => callAt(1.7e12 + ms, "tick")),
  ),
);
