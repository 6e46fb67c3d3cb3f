/** Worked cases of `hash-index`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/hash-index/stub.ts";
import { newDisk } from "./stores.ts";

export function sizeCases({ HashIndexStore }: Pick<typeof Stub, "HashIndexStore">): WorkedCases {
  return {
    "10,500 puts to 10,100 keys fill a file each, and the store restarts": () => {
      const options = { directory: newDisk(), maxFileBytes: 64 };
      const store = new HashIndexStore(options);
      const keyAt = (i: number): string => `k${i < 10_100 ? i : i - 5_000}`;
      for (const i of upTo(10_500)) store.put(keyAt(i), new Uint8Array(40).fill(i % 251));
      const recovered = new HashIndexStore(options);
      equal(recovered.keys().length, 10_100, "the number of keys");
      for (const i of [0, 10_099, 10_499])
        equal(
          recovered.get(keyAt(i))?.[0],
          i % 251,
          `the first byte of "${keyAt(i)}", last written by put ${i + 1}`,
        );
    },
  };
}
