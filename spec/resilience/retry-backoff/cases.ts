/** Worked cases for `retry-backoff`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/retry-backoff/stub.ts";

const DOWN = new Error("down");

export function drawCases({ Retrier }: Pick<typeof Stub, "Retrier">): WorkedCases {
  return {
    "the ceiling is 99 ms, random gives 0.25 and then 0.75, and only the first failure has a hint":
      async () => {
        for (const hintMs of [0, 50, 99, 100, 5_000, 1e12]) {
          const scheduler = new VirtualScheduler(drainMicrotasks);
          const [draws, hints, startsMs] = [[0.25, 0.75], [hintMs], [] as number[]];
          const retrier = new Retrier({
            scheduler,
            random: { next: () => draws.shift() ?? 0 },
            maxAttempts: 3,
            baseMs: 99,
            capMs: 99,
          });
          const operation = async (): Promise<never> => {
            startsMs.push(scheduler.now());
            throw DOWN;
          };
          retrier
            .run(operation, { retryAfterMs: () => hints[startsMs.length - 1] })
            .catch(() => {});
          await scheduler.runUntilIdle();
          const secondMs = Math.max(25, hintMs);
          equal(
            startsMs,
            [0, secondMs, secondMs + 75],
            `when the attempts start, with a hint of ${hintMs} ms`,
          );
        }
      },
  };
}

export function longRunCases({ Retrier }: Pick<typeof Stub, "Retrier">): WorkedCases {
  return {
    "all of 10,000 attempts fail, with baseMs 1, capMs 10^9 and random numbers just below 1":
      async () => {
        const [maxAttempts, capMs, startsMs] = [10_000, 1e9, [] as number[]];
        const scheduler = hastyScheduler();
        const random = { next: () => 1 - 2 ** -40 };
        const operation = (): Promise<never> =>
          // Ends a run that would never give up.
          startsMs.push(scheduler.now()) > maxAttempts
            ? new Promise(() => {})
            : Promise.reject(DOWN);
        new Retrier({ scheduler, random, maxAttempts, baseMs: 1, capMs })
          .run(operation)
          .catch(() => {});
        await drainMicrotasks();
        equal(startsMs.length, maxAttempts, "the number of attempts");
        for (let k = 1; k < maxAttempts; k += 1) {
          equal(
            startsMs[k]! - startsMs[k - 1]!,
            Math.min(capMs, 2 ** (k - 1)),
            `the wait after attempt ${k}, in ms`,
          );
        }
      },
  };
}

export function balanceCases({ RetryBudget }: Pick<typeof Stub, "RetryBudget">): WorkedCases {
  return {
    "a budget of 1,000 tokens gets 500 failures, and then a success that is worth one thousandth":
      () => {
        const budget = new RetryBudget({ maxTokens: 1_000, creditMilli: 1 });
        for (let i = 0; i < 500; i += 1) budget.onFailure();
        equal(budget.allowsRetry, false, "allowsRetry at exactly half");
        budget.onSuccess();
        equal(budget.allowsRetry, true, "allowsRetry just above half");
      },
  };
}

export function reportCases({ Retrier }: Pick<typeof Stub, "Retrier">): WorkedCases {
  return {
    "two runs of three attempts each fail in step, always with the same Error object": async () => {
      let failures = 0;
      const budget = {
        allowsRetry: true,
        onSuccess: () => {},
        onFailure: () => void (failures += 1),
      };
      const scheduler = new VirtualScheduler(drainMicrotasks);
      const retrier = new Retrier({
        scheduler,
        random: { next: () => 0.5 },
        maxAttempts: 3,
        baseMs: 10,
        capMs: 10,
        budget,
      });
      let attempts = 0;
      const operation = (): Promise<never> =>
        // Ends a run that would never give up.
        (attempts += 1) > 6 ? new Promise(() => {}) : Promise.reject(DOWN);
      for (let i = 0; i < 2; i += 1) retrier.run(operation).catch(() => {});
      await drainMicrotasks();
      await scheduler.runUntilIdle();
      equal(failures, 6, "calls of onFailure");
    },
    "an operation returns a falsy value, and the caller has written its own budget": async () => {
      for (const result of [undefined, null, false, 0]) {
        const reports: string[] = [];
        const budget = {
          allowsRetry: false,
          onSuccess: () => void reports.push("onSuccess"),
          onFailure: () => void reports.push("onFailure"),
        };
        const scheduler = new VirtualScheduler(drainMicrotasks);
        new Retrier({
          scheduler,
          random: { next: () => 0.5 },
          maxAttempts: 3,
          baseMs: 10,
          capMs: 10,
          budget,
        })
          .run(() => result)
          .catch(() => {});
        await drainMicrotasks();
        await scheduler.runUntilIdle();
        equal(reports, ["onSuccess"], `the reports for a result of ${result}`);
      }
    },
  };
}

/** For one timer at a time. It fires in the next microtask, so that a long run costs little. */
function hastyScheduler(): Stub.Scheduler {
  let nowMs = 0;
  return {
    now: () => nowMs,
    after(delayMs, callback) {
      let isCanceled = false;
      void Promise.resolve().then(() => {
        if (isCanceled) return;
        nowMs += delayMs;
        callback();
      });
      return () => void (isCanceled = true);
    },
  };
}
