/** Worked cases for `hedged-requests`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/hedged-requests/stub.ts";

export function errorCases({ hedge }: Pick<typeof Stub, "hedge">): WorkedCases {
  return {
    "both replicas reject with the same falsy value or built-in error": async () => {
      for (const error of [
        undefined,
        null,
        0,
        new AggregateError([1, 2]),
        ...["AbortError", "TimeoutError"].map((name) =>
          Object.assign(new Error("its own"), { name }),
        ),
        new TypeError("its own"),
      ]) {
        const rejection = async (isFatal: boolean): Promise<unknown> => {
          const scheduler = new VirtualScheduler(drainMicrotasks);
          let outcome: unknown = "no rejection";
          hedge(["a", "b"], () => Promise.reject(error as Error), {
            scheduler,
            delayMs: 10,
            isFatal: () => isFatal,
          }).catch((thrown: unknown) => (outcome = thrown));
          await scheduler.runUntilIdle();
          return outcome;
        };
        equal(
          (await rejection(true)) === error,
          true,
          `whether hedge rejects with a fatal ${String(error)}`,
        );
        const all = await rejection(false);
        equal(
          all instanceof AggregateError ? all.errors.map((it) => it === error) : all,
          [true, true],
          `which of the aggregated errors are that ${String(error)}, if it is not fatal`,
        );
      }
    },
  };
}

export function burstCases({ RatioBudget }: Pick<typeof Stub, "RatioBudget">): WorkedCases {
  return {
    "a burst of 70,000 gets one request at 100%, and is then used up": () => {
      const budget = new RatioBudget({ percent: 100, burst: 70_000 });
      budget.onRequest();
      let taken = 0;
      for (const _ of upTo(70_001)) taken += Number(budget.tryTake());
      equal(taken, 70_000, "the tokens taken");
    },
  };
}
