/** Worked cases of `distributed-lock`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/transactions/distributed-lock/stub.ts";

export function fenceCases({ FencedStore }: Pick<typeof Stub, "FencedStore">): WorkedCases {
  return {
    "70,000 keys are written with token 2, and some again with token 1": () => {
      const store = new FencedStore<number>();
      for (const i of upTo(70_000)) store.write(`k${i}`, 2, i);
      for (const i of [0, 35_000, 69_999]) {
        equal(store.write(`k${i}`, 1, -1), false, `the late write to k${i}`);
        equal(store.read(`k${i}`, 2)?.value, i, `the value of k${i}`);
      }
    },
  };
}
