/** Worked cases of `reconcile-loop`, for inputs that are too large or too rare to draw. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/architecture/reconcile-loop/stub.ts";

export function retryCases({ Controller }: Pick<typeof Stub, "Controller">): WorkedCases {
  return Object.fromEntries(
    [
      { keys: 1_100, failures: 2, maxMs: 49 },
      { keys: 1, failures: 70, maxMs: 1e10 },
    ].map(({ keys, failures, maxMs }) => [
      `each key of ${keys} fails ${failures} times and then resolves with false; baseMs is 3 and maxMs ${maxMs}`,
      async () => {
        const scheduler = new VirtualScheduler();
        const outage = new Error("The cluster is down.");
        let runs = 0;
        const controller = new Controller({
          scheduler,
          workers: keys,
          baseMs: 3,
          maxMs,
          reconcile: async () => {
            runs += 1;
            if (runs <= keys * failures) throw outage;
            return false;
          },
        });
        const runsAfter = async (ms: number): Promise<number> => {
          scheduler.advanceSync(ms);
          await drainMicrotasks();
          return runs;
        };
        for (const i of upTo(keys)) controller.enqueue(`k${i}`);
        await drainMicrotasks();
        for (const n of upTo(failures)) {
          equal(
            await runsAfter(Math.min(maxMs, 3 * 2 ** n) - 1),
            keys * (n + 1),
            `all runs, 1 ms before retry ${n + 1}`,
          );
          equal(await runsAfter(1), keys * (n + 2), `all runs, at retry ${n + 1}`);
        }
        equal(await runsAfter(maxMs), keys * (failures + 1), "all runs, long after the success");
      },
    ]),
  );
}
