/** Worked cases for `bulkhead`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/bulkhead/stub.ts";

export function abortCases({ Bulkhead }: Pick<typeof Stub, "Bulkhead">): WorkedCases {
  const open = (): Stub.Bulkhead =>
    new Bulkhead({
      scheduler: new VirtualScheduler(),
      maxConcurrent: 1,
      maxQueued: 2,
      maxWaitMs: 10,
    });
  return {
    "a signal aborts with a falsy reason, during one call and before another": async () => {
      for (const reason of [0, "", false, null]) {
        const controller = new AbortController();
        const errors: unknown[] = [];
        const bulkhead = open();
        void bulkhead.run(() => new Promise(() => {}));
        const ask = async (): Promise<unknown> => await bulkhead.run(() => 1, controller.signal);
        ask().catch((error: unknown) => errors.push(error));
        controller.abort(reason);
        ask().catch((error: unknown) => errors.push(error));
        await drainMicrotasks();
        equal(errors, [reason, reason], "what the calls reject with");
      }
    },
    "a waiter's signal aborts just as the running task ends, and another call waits behind it":
      async () => {
        for (let microtasks = 0; microtasks < 8; microtasks += 1) {
          const [bulkhead, controller] = [open(), new AbortController()];
          let end: (() => void) | undefined;
          void bulkhead.run(() => new Promise<void>((resolve) => void (end = resolve)));
          void Promise.allSettled([
            bulkhead.run(() => 1, controller.signal),
            bulkhead.run(() => 2),
          ]);
          await drainMicrotasks();
          end?.();
          for (let i = 0; i < microtasks; i += 1) await Promise.resolve();
          controller.abort();
          await drainMicrotasks();
          equal(
            [bulkhead.running, bulkhead.queued],
            [0, 0],
            `[running, queued] in the end, with the abort ${microtasks} microtasks later`,
          );
        }
      },
  };
}

export function crowdCases({ Bulkhead }: Pick<typeof Stub, "Bulkhead">): WorkedCases {
  return {
    "1,101 tasks that never end come for 1,100 slots": async () => {
      const bulkhead = new Bulkhead({
        scheduler: new VirtualScheduler(),
        maxConcurrent: 1_100,
        maxQueued: 1,
        maxWaitMs: 10,
      });
      for (const _ of upTo(1_101)) bulkhead.run(() => new Promise(() => {})).catch(() => {});
      await drainMicrotasks();
      equal([bulkhead.running, bulkhead.queued], [1_100, 1], "[running, queued]");
    },
  };
}
