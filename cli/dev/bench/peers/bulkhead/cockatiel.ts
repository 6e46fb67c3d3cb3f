import { bulkhead } from "cockatiel";
import type * as Stub from "../../../../../katas/resilience/bulkhead/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "has no queue timeout, so ours waits without a limit too";

const CALLS = 1_000;
const task = (): Promise<number> => Promise.resolve(1);

export const contests: Contest<typeof Stub>[] = [
  {
    id: "burst",
    what: `${CALLS} tasks through 8 slots`,
    reference: ({ Bulkhead }) => {
      const scheduler = { now: () => 0, after: () => () => {} };
      const ours = new Bulkhead({
        scheduler,
        maxConcurrent: 8,
        maxQueued: CALLS,
        maxWaitMs: Infinity,
      });
      return () => Promise.all(Array.from({ length: CALLS }, () => ours.run(task)));
    },
    peer: () => {
      const policy = bulkhead(8, CALLS);
      return () => Promise.all(Array.from({ length: CALLS }, () => policy.execute(task)));
    },
  },
];
