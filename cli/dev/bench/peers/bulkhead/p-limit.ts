import pLimit from "p-limit";
import type * as Stub from "../../../../../katas/resilience/bulkhead/stub.ts";
import type { Contest } from "../contest.ts";
import { contests as bursts } from "./cockatiel.ts";

export const note = "has no bound on its queue, no timeout and no signals";

export const contests: Contest<typeof Stub>[] = bursts.map((burst) => ({
  ...burst,
  peer: () => {
    const limit = pLimit(8);
    const task = (): Promise<number> => Promise.resolve(1);
    return () => Promise.all(Array.from({ length: 1_000 }, () => limit(task)));
  },
}));
