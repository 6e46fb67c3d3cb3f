import { expect, test, vi } from "vitest";
import { scenario } from "../kit/sim/scenario-builder.ts";
import { simulate } from "../kit/sim/simulate.ts";
import { explainBackstop, limitByEvents, limitBySize } from "./shrink-limit.ts";

function countRuns(mayRun: () => boolean): number {
  let runs = 0;
  while (mayRun()) runs += 1;
  return runs;
}

test("smaller inputs get more runs", () => {
  const failed = Array.from({ length: 54 }, () => 0);
  const runsWith = (input: unknown): number => {
    const mayRun = limitBySize(failed, 100);
    return countRuns(() => mayRun(input));
  };
  expect([runsWith(failed), runsWith([])]).toEqual([1_000, 10_000]);
});

test("a simulation is charged for its setup and its events", () => {
  const mayRun = limitByEvents(230);
  const runThreeBoots = (): boolean => mayRun() && simulate(scenario(3), () => ({})).events === 3;
  expect(countRuns(runThreeBoots)).toBe(10);
});

test("a slow explanation keeps renewing the grader's deadline until its backstop", () => {
  let nowMs = 0;
  const onAlive = vi.fn<() => void>();
  const isLate = explainBackstop(() => (nowMs += 100), onAlive);
  expect(countRuns(() => !isLate())).toBe(200);
  expect(onAlive).toHaveBeenCalledTimes(41);
});
