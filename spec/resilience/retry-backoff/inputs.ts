/** Generates scripted runs. Each property turns on only the features that it judges. */
import fc from "fast-check";
import { arg, awkward, inSwarm, scripts } from "kata/harness";
import type { RetryBudgetOptions } from "../../../katas/resilience/retry-backoff/stub.ts";
import type { Attempt, Run, Scenario } from "./driver.ts";

interface Features {
  readonly ends: readonly Attempt["ends"][];
  readonly runs?: number;
  readonly hasDeadline?: boolean;
  readonly hints?: readonly (number | undefined)[];
  readonly hasBudget?: boolean;
}

export const HINTS = [3, undefined, 0, 1, 40, 5_000, 2 ** 32];
export const ODD_HINTS = [0.2, 7.5, -1, Number.NaN, Infinity];

export function scenarios(features: Features): fc.Arbitrary<Scenario> {
  const { ends, runs = 1, hasDeadline, hints, hasBudget } = features;
  const attempt = fc.record({
    takesMs: fc.constantFrom(0, 1, 3),
    ends: fc.constantFrom(...ends),
    random: fc.constantFrom(0.5, 0, 0.25, 0.7, 0.999_999),
    ...(hints && { retryAfterMs: fc.constantFrom(...hints) }),
  }) as fc.Arbitrary<Attempt>;
  const run = fc.record({
    atMs: fc.nat(10),
    ...(hasDeadline && { deadlineAtMs: fc.nat(20) }),
    attempts: fc.array(attempt, { minLength: 1, maxLength: 5 }),
  }) as fc.Arbitrary<Run>;
  return fc.record({
    options: fc.record({
      maxAttempts: fc.integer({ min: 1, max: 7 }),
      baseMs: hasDeadline ? fc.constantFrom(2, 1, 4) : fc.constantFrom(10, 1, 3),
      capMs: inSwarm(fc.constantFrom(1_000, 10, 25), awkward.timeMs(10, 1e9)),
    }),
    ...(hasBudget && {
      budget: fc.record({
        maxTokens: fc.integer({ min: 1, max: 10 }),
        creditMilli: inSwarm(fc.constantFrom(1_000, 500, 100), awkward.count(1, 1_000)),
      }),
    }),
    runs: fc.array(run, { minLength: 1, maxLength: runs }),
  }) as fc.Arbitrary<Scenario>;
}

export const fails: Attempt = { takesMs: 0, ends: "fails", random: 0.5 };

/** One run that always fails. */
export function outage(options: Scenario["options"], run: Partial<Run> = {}): Scenario {
  return { options, runs: [{ atMs: 0, attempts: [fails], ...run }] };
}

/** 400 calls on one retrier: the first 250 fail, then the server is back. */
export const storm: Scenario = {
  options: { maxAttempts: 5, baseMs: 10, capMs: 100 },
  budget: { maxTokens: 10, creditMilli: 100 },
  runs: Array.from({ length: 400 }, (_, i) => ({
    atMs: i,
    attempts: [i < 250 || i % 40 === 0 ? fails : { ...fails, ends: "succeeds" }],
  })),
};

export const reports = scripts<RetryBudgetOptions>({
  setup: {
    maxTokens: arg.integer(1, 1_000, [2, 3, 4]),
    creditMilli: arg.integer(1, 1_000, [500, 100, 333]),
  },
  writes: { onFailure: [1], onSuccess: [2] },
  reads: { tokensMilli: 1, allowsRetry: 1 },
  maxSize: 300,
});

/** A deadline, a hint and a permanent error in one run. */
export const everyOption: Partial<Run> = {
  deadlineAtMs: 1_000,
  attempts: [
    { ...fails, retryAfterMs: 40 },
    { ...fails, ends: "fails for good" },
  ],
};

/** So many attempts that a doubled ceiling becomes `Infinity`. */
export const endless = outage(
  { maxAttempts: 1_100, baseMs: 1, capMs: 1 },
  { attempts: [{ ...fails, random: 0 }] },
);

/** Runs with 10 ms left, early and at the end of time. */
export const lateRuns: Run[] = [10, 1e15].map((endMs) => ({
  atMs: endMs - 10,
  deadlineAtMs: endMs,
  attempts: [fails],
}));

/** In swarm runs, the budget also meets deadlines and hints. */
export const budgeted: fc.Arbitrary<Scenario> = inSwarm(
  scenarios({
    ends: ["fails", "fails", "succeeds", "fails for good"],
    runs: 5,
    hasBudget: true,
  }),
  scenarios({
    ends: ["fails", "throws", "succeeds", "fails for good"],
    runs: 5,
    hasBudget: true,
    hasDeadline: true,
    hints: HINTS,
  }),
);
