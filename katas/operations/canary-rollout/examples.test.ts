import { expect, test } from "vitest";
import { planRollout, Rollout } from "./stub.ts";

const options = {
  clock: { now: () => 0 },
  stages: [1, 10],
  bakeMs: 0,
  minRequests: 100,
  maxErrorDelta: 0.002,
  maxZ: 3,
};
const good = { requests: 100, errors: 1 };
const bad = { requests: 100, errors: 30 };

test("moves on when a stage has baked", () => {
  let nowMs = 0;
  const rollout = new Rollout({ ...options, clock: { now: () => nowMs }, bakeMs: 60 });
  expect(rollout.tick(good, good)).toBe(1);
  nowMs = 60;
  expect(rollout.tick(good, good)).toBe(10);
  nowMs = 120;
  expect(rollout.tick(good, good)).toBe(100);
});

test("waits for enough requests", () => {
  expect(new Rollout(options).tick(good, { requests: 99, errors: 0 })).toBe(1);
});

test("rolls a worse version back for good", () => {
  const rollout = new Rollout(options);
  expect(rollout.tick(good, bad)).toBe(0);
  expect(rollout.tick(bad, good)).toBe(0);
});

test("blames neither a shared outage nor chance on the canary", () => {
  expect(new Rollout(options).tick(bad, bad)).toBe(10);
  expect(new Rollout(options).tick(good, { requests: 100, errors: 3 })).toBe(10);
});

test("plans to start small, try real load and finish on time", () => {
  const { stages, bakeMs } = planRollout({
    requestsPerMinute: 600_000,
    errorRate: 0.01,
    maxFailedRequests: 3_000,
    slowFaultMinutes: 10,
    deadlineMinutes: 60,
  });
  expect(stages[0]).toBeLessThanOrEqual(0.5);
  expect(stages.at(-1)).toBeGreaterThanOrEqual(25);
  expect(stages.length * bakeMs).toBeLessThanOrEqual(60 * 60_000);
});
