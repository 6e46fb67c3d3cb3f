/** Budgets of `fallback-chain`: how long users wait in a brownout, the timers it takes, and what is kept. */
import { defineBench, drainMicrotasks, type CallCounter } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/fallback-chain/stub.ts";

export const bench = defineBench<typeof Stub>("fallback-chain", {
  workloads: [],
  counts: [
    {
      id: "brownout-wait",
      rule: 4,
      what: "virtual ms for 200 runs on slow stages",
      maxRatio: 1.1,
      run: async (subject, counter: CallCounter) => {
        const time = new VirtualScheduler(drainMicrotasks);
        counter.add("ms", await brownout(subject, time, time));
      },
    },
    {
      id: "timers",
      rule: 4,
      what: "timers set for those runs",
      maxRatio: 4,
      run: async (subject, counter: CallCounter) => {
        const time = new VirtualScheduler(drainMicrotasks);
        await brownout(subject, time, counter.watch(time, ["after"]));
      },
    },
  ],
  memory: [
    {
      id: "settled-runs",
      rule: 9,
      what: "per settled run",
      elements: 10_000,
      maxBytes: 40,
      fill: async ({ FallbackChain }) => {
        const scheduler = new VirtualScheduler(drainMicrotasks);
        const stages = [{ name: "ranker", timeoutMs: 100, call: () => [1, 2, 3] }];
        const chain = new FallbackChain({
          scheduler,
          stages,
          totalMs: 150,
          lastGoodMaxAgeMs: 1_000,
        });
        for (let i = 0; i < 10_000; i += 1) await chain.run();
        return chain;
      },
    },
  ],
});

/** The total wait of 200 runs whose stages take up to 300 ms. */
async function brownout(
  { FallbackChain }: typeof Stub,
  time: VirtualScheduler,
  scheduler: Stub.Scheduler,
): Promise<number> {
  let [calls, waitedMs] = [0, 0];
  const call = (): Promise<void> =>
    new Promise((resolve) => time.after(1 + 2 * (((calls += 1) * 37) % 150), resolve));
  const stages = ["ranker", "cache", "popular"].map((name) => ({ name, timeoutMs: 100, call }));
  const chain = new FallbackChain({ scheduler, stages, totalMs: 150 });
  for (let i = 0; i < 200; i += 1) {
    const startMs = time.now();
    const end = (): number => (waitedMs += time.now() - startMs);
    chain.run().then(end, end);
    await time.runUntilIdle();
  }
  return waitedMs;
}
