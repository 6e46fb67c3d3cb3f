/** Worked cases for `read-write-lock`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, holds, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/concurrency/read-write-lock/stub.ts";

export function crowdCases({ ReadWriteLock }: Pick<typeof Stub, "ReadWriteLock">): WorkedCases {
  return {
    "1,100 readers wait for a writer, which releases": async () => {
      const lock = new ReadWriteLock();
      const writer = await lock.write();
      let readers = 0;
      for (const _ of upTo(1_100)) void lock.read().then(() => (readers += 1));
      writer.release();
      await drainMicrotasks();
      equal(readers, 1_100, "readers that hold the lock");
    },
  };
}

export function streakCases({ ReadWriteLock }: Pick<typeof Stub, "ReadWriteLock">): WorkedCases {
  return {
    "1,100 requests of one kind, each released at its grant, come before one of the other kind":
      async () => {
        for (const [many, last] of [
          ["write", "read"],
          ["read", "write"],
        ] as const) {
          const lock = new ReadWriteLock();
          const granted: string[] = [];
          const ask = async (kind: "read" | "write"): Promise<void> => {
            const handle = await lock[kind]();
            granted.push(kind);
            handle.release();
          };
          for (const _ of upTo(1_100)) void ask(many);
          void ask(last);
          await drainMicrotasks();
          const before = granted.indexOf(last);
          holds(
            before === 1_100,
            `the ${last}() that waits behind 1,100 calls of ${many}()`,
            "it is granted after all of them",
            before < 0
              ? `it is never granted; ${granted.length} of those before it were`
              : `it is granted after ${before} of them`,
          );
        }
      },
  };
}
