/** Budgets of `hedged-requests`: how long callers wait, and the load that it takes. */
import { defineBench, drainMicrotasks, type CallCounter } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/hedged-requests/stub.ts";

export const bench = defineBench<typeof Stub>("hedged-requests", {
  counts: [
    {
      id: "tail-wait",
      rule: 1,
      what: "virtual ms for 400 calls, 5% of them slow",
      maxRatio: 1.1,
      run: async (subject, counter: CallCounter) =>
        counter.add("ms", (await serve(subject, 20)).waitedMs),
    },
    {
      id: "overload-attempts",
      rule: 4,
      what: "attempts for 400 calls, all of them slow",
      maxRatio: 1.1,
      run: async (subject, counter: CallCounter) =>
        counter.add("attempts", (await serve(subject, 1)).attempts),
    },
  ],
});

/** Makes 400 calls in a row, with a budget of 10%. Every `slowEvery`-th attempt takes a second. */
async function serve(
  { hedge, RatioBudget }: typeof Stub,
  slowEvery: number,
): Promise<{ waitedMs: number; attempts: number }> {
  const scheduler = new VirtualScheduler(drainMicrotasks);
  const budget = new RatioBudget({ percent: 10, burst: 5 });
  let [waitedMs, attempts] = [0, 0];
  const read = (): Promise<void> =>
    new Promise((resolve) =>
      scheduler.after((attempts += 1) % slowEvery === 0 ? 1_001 : 9, resolve),
    );
  for (let i = 0; i < 400; i += 1) {
    const startMs = scheduler.now();
    const end = (): number => (waitedMs += scheduler.now() - startMs);
    hedge(["a", "b", "c"], read, { scheduler, delayMs: 20, budget }).then(end, end);
    await scheduler.runUntilIdle();
  }
  return { waitedMs, attempts };
}
