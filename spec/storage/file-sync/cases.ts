/** Worked cases of `file-sync`, for what random inputs do not reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/storage/file-sync/stub.ts";

export function sizeCases({ sync }: Pick<typeof Stub, "sync">): WorkedCases {
  return {
    'both sides write "a", and left also creates "a~1" to "a~1100"': () => {
      const left = new Map(Array.from({ length: 1_100 }, (_, i) => [`a~${i + 1}`, `L${i}`])).set(
        "a",
        "A",
      );
      const { result, fetch } = sync(new Map(), left, new Map([["a", "B"]]));
      equal(result.get("a~1101"), "B", 'the result at "a~1101"');
      equal(fetch.right.length, 1_101, "hashes that right fetches");
    },
  };
}
