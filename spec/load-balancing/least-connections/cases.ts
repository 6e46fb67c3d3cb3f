import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/least-connections/stub.ts";

export function longLifeCases({
  LeastConnections,
}: Pick<typeof Stub, "LeastConnections">): WorkedCases {
  return {
    '"a" has 70,000 connections at once, then 12,000 backends come and go, and "b" joins': () => {
      const pool = new LeastConnections();
      pool.add("a");
      const leases = Array.from(upTo(awkward.PAST_CAPS.entries), () => pool.acquire());
      equal(pool.active("a"), leases.length, 'active("a")');
      for (const i of upTo(leases.length)) leases[i]?.release();
      for (const i of upTo(awkward.PAST_CAPS.batch)) {
        pool.add(`x${i}`);
        pool.remove(`x${i}`);
      }
      pool.add("b");
      equal(pool.acquire()?.id, "b", "the choice, with all leases released");
    },
  };
}
