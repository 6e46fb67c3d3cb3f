/** Worked cases of `btree-index`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/btree-index/stub.ts";

export function sizeCases({ BTreeIndex }: Pick<typeof Stub, "BTreeIndex">): WorkedCases {
  return {
    '70,000 keys are set in ascending order, from "100000" on, with maxKeys 15': () => {
      const index = new BTreeIndex<number>({ maxKeys: 15 });
      for (const i of upTo(70_000)) index.set(`${1e5 + i}`, i);
      equal(index.size, 70_000, "size");
      equal(index.range().length, 70_000, "the length of range()");
      equal(
        index.range({ reverse: true, limit: 69_999 }).at(-1),
        ["100001", 1],
        "the last of 69,999 pairs in reverse",
      );
      equal(index.delete("100000"), true, 'delete("100000")');
    },
  };
}
