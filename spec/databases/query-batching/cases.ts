/** Worked cases of `query-batching`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { play } from "kata/harness/async";
import type * as Stub from "../../../katas/databases/query-batching/stub.ts";

export function valueCases({ BatchLoader }: Pick<typeof Stub, "BatchLoader">): WorkedCases {
  return {
    "12,000 keys are loaded in one batch, and the first is loaded again": async () => {
      await play(async ({ scheduler }) => {
        const sizes: number[] = [];
        const loader = new BatchLoader<number, number>({
          scheduler,
          maxBatchSize: 20_000,
          batch: async (keys) => {
            sizes.push(keys.length);
            return keys;
          },
        });
        for (const i of upTo(12_000)) void loader.load(i);
        await scheduler.advance(0);
        void loader.load(0);
        await scheduler.advance(0);
        equal(sizes, [12_000], "the sizes of the batches");
      });
    },
    "the values are arrays, and rows with fields such as name, message and error": async () => {
      await play(async ({ scheduler }) => {
        const rows = [[], [1, 2], { name: "Ann", message: "Hi", stack: "web" }, { error: 1 }];
        const loader = new BatchLoader<number, unknown>({
          scheduler,
          batch: async () => [...rows],
        });
        const answers: unknown[] = [];
        for (const i of rows.keys())
          loader.load(i).then(
            (value) => (answers[i] = value),
            () => (answers[i] = "a rejection"),
          );
        await scheduler.advance(0);
        equal(answers, rows, "the answers");
      });
    },
  };
}
