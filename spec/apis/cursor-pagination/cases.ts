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

export function sizeCases({ PagedIndex }: Pick<typeof Stub, "PagedIndex">): WorkedCases {
  return {
    "rows r0 to r129999 are added with their number as sort key; a descending cursor dates from r70000":
      () => {
        const index = new PagedIndex();
        let cursor = "";
        for (const i of upTo(130_000)) {
          index.upsert({ id: `r${i}`, sortKey: i });
          if (i === 70_000) cursor = index.list({ limit: 1 }).nextCursor!;
        }
        const firstId = (request: Omit<Stub.PageRequest, "limit">): unknown =>
          index.list({ ...request, limit: 1 }).items[0]?.id;
        equal(index.size, 130_000, "size");
        equal(firstId({ order: "asc" }), "r0", "the lowest row");
        equal(firstId({ order: "desc" }), "r129999", "the highest row");
        equal(firstId({ cursor }), "r69999", "the row after the cursor");
      },
  };
}
