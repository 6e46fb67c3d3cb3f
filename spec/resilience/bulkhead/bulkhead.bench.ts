/** Budgets of `bulkhead`: how long callers wait, the timers it takes, and what is kept. */
import { defineBench, drainMicrotasks, type CallCounter } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/bulkhead/stub.ts";

const limits = { maxConcurrent: 8, maxQueued: 1_000, maxWaitMs: 100_000 };

export const bench = defineBench<typeof Stub>("bulkhead", {
  counts: [
    {
      id: "drain-time",
      rule: 4,
      what: "virtual ms to run 300 tasks in 8 slots",
      maxRatio: 1.1,
      run: async (subject, counter: CallCounter) => {
        const time = new VirtualScheduler(drainMicrotasks);
        counter.add("ms", await drain(subject, time, time));
      },
    },
    {
      id: "timers",
      rule: 5,
      what: "timers set for those tasks",
      maxRatio: 4,
      run: async (subject, counter: CallCounter) => {
        const time = new VirtualScheduler(drainMicrotasks);
        await drain(subject, time, counter.watch(time, ["after"]));
      },
    },
  ],
  memory: [
    {
      id: "settled-calls",
      rule: 8,
      what: "per call that waited and has settled",
      elements: 20_000,
      maxBytes: 25,
      fill: async ({ Bulkhead }) => {
        const bulkhead = new Bulkhead({
          ...limits,
          scheduler: new VirtualScheduler(drainMicrotasks),
        });
        for (let round = 0; round < 200; round += 1) {
          await Promise.all(Array.from({ length: 100 }, () => bulkhead.run(async () => round)));
        }
        return bulkhead;
      },
    },
  ],
});

/** When the last of 300 tasks of different lengths has ended. */
async function drain(
  { Bulkhead }: typeof Stub,
  time: VirtualScheduler,
  scheduler: Stub.Scheduler,
): Promise<number> {
  const bulkhead = new Bulkhead({ ...limits, scheduler });
  let endMs = 0;
  for (let i = 0; i < 300; i += 1) {
    const task = (): Promise<void> =>
      new Promise((resolve) => time.after(5 + ((i * 37) % 90), resolve));
    void bulkhead.run(task).then(() => (endMs = time.now()));
  }
  await time.runUntilIdle();
  return endMs;
}
