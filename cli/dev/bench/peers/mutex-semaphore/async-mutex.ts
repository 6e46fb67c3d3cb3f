import { Semaphore as Peer } from "async-mutex";
import type * as Stub from "../../../../../katas/concurrency/mutex-semaphore/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "also orders its queue by priority";

const PERMITS = 4;

export const contests: Contest<typeof Stub>[] = [1, 100].map((tasks) => {
  const all = (turn: () => Promise<void>) => () =>
    Promise.all(
      Array.from({ length: tasks }, async () => {
        for (let i = 0; i < 1_000 / tasks; i += 1) await turn();
      }),
    );
  return {
    id: `tasks-${tasks}`,
    what: `1,000 turns at ${PERMITS} permits`,
    reference: ({ Semaphore }) => {
      const semaphore = new Semaphore(PERMITS);
      return all(async () => (await semaphore.acquire())());
    },
    peer: () => {
      const semaphore = new Peer(PERMITS);
      return all(async () => (await semaphore.acquire())[1]());
    },
  };
});
