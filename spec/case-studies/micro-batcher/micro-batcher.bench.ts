/** Budgets of `micro-batcher`: what is kept of answered items. */
import { defineBench, drainMicrotasks } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/micro-batcher/stub.ts";

export const bench = defineBench<typeof Stub>("micro-batcher", {
  memory: [
    {
      id: "answered-items",
      rule: 7,
      what: "per item that has been answered",
      elements: 20_000,
      maxBytes: 25,
      fill: async ({ MicroBatcher }) => {
        const scheduler = new VirtualScheduler(drainMicrotasks);
        const limits = { maxBatch: 32, maxWaitMs: 5, maxInFlight: 2, maxQueue: 100 };
        const run = async (items: number[]): Promise<number[]> => items;
        const batcher = new MicroBatcher({ ...limits, scheduler, run });
        for (let round = 0; round < 200; round += 1) {
          const answers = Array.from({ length: 100 }, (_, item) => batcher.submit(item));
          await Promise.all([...answers, scheduler.advance(10)]);
        }
        return batcher;
      },
    },
  ],
});
