import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/cursor-pagination/stub.ts";

export function reuseCases({ PagedIndex }: Pick<typeof Stub, "PagedIndex">): WorkedCases {
  return {
    "the cursor after the first of two rows is used 12,000 times": () => {
      const index = new PagedIndex();
      for (const id of ["a", "b"]) index.upsert({ id, sortKey: 1 });
      const cursor = index.list({ limit: 1 }).nextCursor!;
      for (const i of upTo(awkward.PAST_CAPS.batch))
        equal(index.list({ limit: 1, cursor }).items[0]?.id, "a", `the row at use ${i + 1}`);
    },
  };
}
