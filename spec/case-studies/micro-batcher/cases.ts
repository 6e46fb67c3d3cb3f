/** Worked cases for `micro-batcher`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/micro-batcher/stub.ts";

const LIMITS = { maxBatch: 1, maxWaitMs: 10, maxInFlight: 1, maxQueue: 1_000 };

export function resultCases({ MicroBatcher }: Pick<typeof Stub, "MicroBatcher">): WorkedCases {
  return {
    "run empties the array that it gets, and resolves with its 1,000 items: errors, arrays and numbers":
      async () => {
        const scheduler = new VirtualScheduler(drainMicrotasks);
        const batcher = new MicroBatcher<unknown, unknown>({
          ...LIMITS,
          scheduler,
          maxBatch: 1_000,
          run: async (items) => items.splice(0),
        });
        const error = new Error("a result");
        let answered = 0;
        for (const i of upTo(1_000)) {
          const item = [error, [i, i], i][i % 3];
          void batcher.submit(item).then(
            (result) => (answered += Number(result === item)),
            () => undefined,
          );
        }
        await scheduler.advance(10);
        equal(answered, 1_000, "calls that resolved with their own item");
      },
  };
}

export function slotCases({ MicroBatcher }: Pick<typeof Stub, "MicroBatcher">): WorkedCases {
  return {
    "with 100 slots and batches of one, each run submits another item and never ends": async () => {
      const scheduler = new VirtualScheduler(drainMicrotasks);
      let runs = 0;
      const run = (): Promise<number[]> => {
        runs += 1;
        if (runs <= 100) void batcher.submit(runs);
        return new Promise(() => undefined);
      };
      const batcher = new MicroBatcher<number, number>({
        ...LIMITS,
        scheduler,
        maxInFlight: 100,
        run,
      });
      void batcher.submit(0);
      await scheduler.advance(10);
      equal([runs, batcher.waiting], [100, 1], "running batches and waiting items");
    },
  };
}
