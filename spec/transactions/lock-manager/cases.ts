/** Worked cases of `lock-manager`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/transactions/lock-manager/stub.ts";

export function deadlockCases({ LockManager }: Pick<typeof Stub, "LockManager">): WorkedCases {
  return {
    "0 to 499 each hold a key, and ask for that of the next, in a ring": () => {
      const locks = new LockManager();
      for (const tx of upTo(500)) locks.request(tx, `k${tx}`, "X");
      for (const tx of upTo(499)) locks.request(tx, `k${tx + 1}`, "X");
      const { granted, aborted } = locks.request(499, "k0", "X");
      equal({ granted, aborted }, { granted: [498], aborted: [499] }, "the last request");
    },
    "70 readers of b wait for 0, which then asks to write b": () => {
      const locks = new LockManager();
      locks.request(0, "a", "X");
      for (const i of upTo(70)) for (const key of ["b", "a"]) locks.request(i + 1, key, "S");
      const { granted, aborted } = locks.request(0, "b", "X");
      equal(aborted.length, 70, "the number of aborted transactions");
      equal(granted, [0], "who is granted");
    },
  };
}

export function queueCases({ LockManager }: Pick<typeof Stub, "LockManager">): WorkedCases {
  return {
    "500 readers wait for one writer, which ends": () => {
      const locks = new LockManager();
      for (const tx of upTo(501)) locks.request(tx, "a", tx === 0 ? "X" : "S");
      equal(locks.release(0).granted.length, 500, "the number of grants");
    },
    "0 holds 12,000 keys, others wait for the first and the last, and 0 ends": () => {
      const locks = new LockManager();
      for (const i of upTo(12_000)) locks.request(0, `k${i}`, "X");
      locks.request(1, "k0", "S");
      locks.request(2, "k11999", "S");
      equal(
        locks.release(0).granted.toSorted((a, b) => a - b),
        [1, 2],
        "who is granted",
      );
    },
  };
}
