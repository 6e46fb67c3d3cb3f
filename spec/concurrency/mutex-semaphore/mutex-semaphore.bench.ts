/** Budgets of `mutex-semaphore`. */
import { defineBench } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/concurrency/mutex-semaphore/stub.ts";

const PERMITS = 2 ** 30;
const ignore = (): void => {};

export const bench = defineBench<typeof Stub>("mutex-semaphore", {
  workloads: [
    {
      id: "long-queue",
      rule: 12,
      what: "timeouts and grants at both ends of a queue of 1,000",
      maxRatio: 30,
      setup: async (subject) => await bothEnds(subject, 1_000),
    },
  ],
  growth: [
    {
      id: "queue-grows",
      rule: 12,
      what: "timeouts and grants at both ends, by number of waiters",
      sizes: [1_000, 10_000, 100_000],
      maxExcess: 0.4,
      setup: bothEnds,
    },
  ],
  memory: [
    {
      id: "passing-through",
      rule: 12,
      what: "each of 20,000 requests that waited, held and released",
      elements: 20_000,
      maxBytes: 25,
      fill: async ({ Semaphore }) => {
        const semaphore = new Semaphore(1);
        let release = await semaphore.acquire();
        for (let i = 0; i < 20_000; i += 1) {
          const next = semaphore.acquire();
          release();
          release = await next;
        }
        release();
        return semaphore;
      },
    },
  ],
});

async function bothEnds({ Semaphore }: typeof Stub, waiters: number): Promise<() => Promise<void>> {
  const scheduler = new VirtualScheduler();
  const semaphore = new Semaphore(PERMITS, { scheduler });
  // From here on, a request for all permits can only time out.
  semaphore.tryAcquire();
  const giveUpAfter = (timeoutMs: number): Promise<unknown> =>
    semaphore.acquire(PERMITS, { timeoutMs }).catch(ignore);
  // Once the queue is full, each round times out its head, which lets 9 small requests in.
  const round = (): void => {
    void giveUpAfter(waiters / 10);
    for (let i = 0; i < 9; i += 1) void semaphore.acquire();
    scheduler.advanceSync(1);
  };
  for (let i = 0; i < waiters / 10; i += 1) round();
  return async () => {
    for (let i = 0; i < 5; i += 1) {
      const timedOut = giveUpAfter(1);
      round();
      await timedOut;
    }
  };
}
