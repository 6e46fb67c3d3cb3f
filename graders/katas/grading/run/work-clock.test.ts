import { expect, test } from "vitest";
import { workClock } from "./work-clock.ts";

/** The clock's reading after steps that advance real time and the process's CPU time. */
function after(steps: [realMs: number, usedMs: number][]): number {
  let [real, used] = [0, 0];
  const now = workClock(
    () => real,
    () => used,
  );
  for (const [realMs, usedMs] of steps) {
    real += realMs;
    used += usedMs;
    now();
  }
  return now();
}

test("waiting for a core does not count", () => {
  expect(after([[9_000, 1_000]])).toBe(1_000);
});

test("helper threads do not make it faster than real time, then or later", () => {
  expect(after([[1_000, 3_000]])).toBe(1_000);
  const thenStarved = after([
    [1_000, 3_000],
    [1_000, 0],
  ]);
  expect(thenStarved).toBe(1_050);
});

test("CPU time that arrives in ticks of 16 ms, as on Windows, loses only the first tick", () => {
  const steps = Array.from({ length: 1_600 }, (_, ms): [number, number] => [
    1,
    ms % 16 === 15 ? 16 : 0,
  ]);
  expect(after(steps)).toBe(1_600 - 15);
});

test("quick readings do not each ask for the CPU time, and are paid for by the next that does", () => {
  let [real, asked] = [0, 0];
  const now = workClock(
    () => real,
    () => ((asked += 1), Math.min(real, 10)),
  );
  const readings = Array.from({ length: 80 }, () => ((real += 0.125), now()));
  expect(asked).toBe(1 + 10);
  expect(readings).toEqual(readings.map((_, i) => (i + 1) * 0.125));
  expect(
    after([
      [0.5, 0],
      [9_000, 1_000],
    ]),
  ).toBe(1_000);
});
