/** Worked cases for `retry-backoff`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/retry-backoff/stub.ts";

export function drawCases({ Retrier }: Pick<typeof Stub, "Retrier">): WorkedCases {
  return {
    "the ceiling is 99 ms, random gives 0.25 and then 0.75, and only the first failure has a hint":
      async () => {
        for (const hintMs of [0, 50, 99, 100, 5_000]) {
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
            throw new Error("down");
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
