/** Worked cases for `mutex-semaphore`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/concurrency/mutex-semaphore/stub.ts";

export function crowdCases({ Semaphore }: Pick<typeof Stub, "Semaphore">): WorkedCases {
  return {
    "12,001 requests wait for one that holds all 12,000 permits, and it releases": () => {
      const semaphore = new Semaphore(12_000);
      const release = semaphore.tryAcquire(12_000);
      for (const _ of upTo(12_001)) semaphore.acquire().catch(() => {});
      release?.();
      equal([semaphore.available, semaphore.waiting], [0, 1], "[available, waiting]");
    },
  };
}

export function reasonCases({ Semaphore }: Pick<typeof Stub, "Semaphore">): WorkedCases {
  return {
    "a signal aborts with a falsy reason, during one call and before another": async () => {
      for (const reason of [0, "", false, null]) {
        const controller = new AbortController();
        const errors: unknown[] = [];
        const semaphore = new Semaphore(1);
        semaphore.tryAcquire();
        const ask = async (): Promise<unknown> =>
          await semaphore.acquire(1, { signal: controller.signal });
        ask().catch((error: unknown) => errors.push(error));
        controller.abort(reason);
        ask().catch((error: unknown) => errors.push(error));
        await drainMicrotasks();
        equal(errors, [reason, reason], "what the calls reject with");
      }
    },
  };
}

export function grantCases({ Mutex }: Pick<typeof Stub, "Mutex">): WorkedCases {
  return {
    "the signal of a run aborts right after its grant, before any promise callback": async () => {
      for (const waits of [false, true]) {
        const [mutex, controller] = [new Mutex(), new AbortController()];
        const release = waits ? mutex.tryAcquire() : null;
        const outcome = mutex
          .run(() => "done", { signal: controller.signal })
          .catch(() => "a rejection");
        release?.();
        controller.abort();
        equal(
          await outcome,
          "done",
          `the outcome of a run that ${waits ? "had" : "did not have"} to wait`,
        );
      }
    },
  };
}
