import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { startDeadline, type MissKind, type Scheduling } from "./deadline.ts";

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

/** Threads that spend these shares of every millisecond running and waiting for a core. */
function threads(...shares: [run: number, wait: number][]) {
  return () =>
    new Map(
      shares.map(([run, wait], id) => [
        `${id}`,
        { runMs: run * Date.now(), waitMs: wait * Date.now() },
      ]),
    );
}

/** When and how a deadline of 4 s is missed. */
function miss(scheduling: Partial<Scheduling>) {
  let missed: { how: MissKind; seconds: number } | undefined;
  const all = { own: threads(), grader: threads(), coreShare: () => 1, ...scheduling };
  startDeadline(4_000, all, (how) => (missed = { how, seconds: Math.round(Date.now() / 1_000) }));
  vi.runAllTimers();
  return missed;
}

test("a loop is stopped after its runnable time: ten times later with a tenth of a core", () => {
  expect(miss({ own: threads([0.1, 0.9]) })).toEqual({ how: "measured", seconds: 40 });
});

test("a loop whose helper threads wait too is still stopped", () => {
  const own = threads([0.5, 0.5], [0.2, 0.5], [0.2, 0.5]);
  expect(miss({ own })).toEqual({ how: "measured", seconds: 8 });
});

test("waiting for a slow host does not count, and a loop on such a host is still stopped", () => {
  expect(miss({ hostWaitMs: () => 0.875 * Date.now() })).toEqual({ how: "estimated", seconds: 32 });
});

test("a process that sleeps is stopped on time", () => {
  expect(miss({ own: threads([0, 0]) })).toEqual({ how: "measured", seconds: 4 });
});

test("waiting for a grader that gets no core does not count", () => {
  const missed = miss({ own: threads([0, 0]), grader: threads([0.25, 0.75]) });
  expect(missed).toEqual({ how: "measured", seconds: 16 });
});

test("a process that never gets a core is stopped four minutes late, as starved", () => {
  expect(miss({ own: threads([0, 1]) })).toEqual({ how: "starved", seconds: 244 });
});

test.each([
  [1, { how: "estimated", seconds: 4 }],
  [0.125, { how: "estimated", seconds: 32 }],
  [0.001, { how: "starved", seconds: 244 }],
])("when the system reports nothing, a share of %s of a core gives %j", (share, expected) => {
  expect(miss({ coreShare: () => share })).toEqual(expected);
});
