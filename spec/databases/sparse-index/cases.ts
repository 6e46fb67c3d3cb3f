/** Worked cases of `sparse-index`, for what random inputs do not reach. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/sparse-index/stub.ts";

function longFile(pageCount: number): Stub.PageFile {
  return {
    pageCount,
    read: (page) => [page < pageCount - 1 ? { key: "a", value: "v" } : { key: "b", value: "last" }],
  };
}

export function sizeCases({ SparseIndex }: Pick<typeof Stub, "SparseIndex">): WorkedCases {
  return {
    '66,000 pages have one row each: "b" on the last, and "a" on all others': () => {
      const index = new SparseIndex(longFile(66_000));
      equal(index.find("b"), [{ key: "b", value: "last" }], 'find("b")');
    },
    '12,000 pages have one row each: "b" on the last, and "a" on all others': () => {
      equal(new SparseIndex(longFile(12_000)).find("a").length, 11_999, 'the length of find("a")');
    },
  };
}

export function scanCases({ SparseIndex }: Pick<typeof Stub, "SparseIndex">): WorkedCases {
  return {
    'only the last of 70,000 pages has the value "last"': () => {
      equal(
        new SparseIndex(longFile(70_000)).findByValue("last"),
        [{ key: "b", value: "last" }],
        'findByValue("last")',
      );
    },
    'all but the last of 1,100 pages have a row with the value "v"': () => {
      equal(
        new SparseIndex(longFile(1_100)).findByValue("v").length,
        1_099,
        'the length of findByValue("v")',
      );
    },
    "the values of a page are empty, or only look alike": () => {
      const rows = ["", " ", "0", "v", "V", "v "].map((value) => ({ key: "a", value }));
      const index = new SparseIndex({ pageCount: 1, read: () => structuredClone(rows) });
      for (const row of rows)
        equal(index.findByValue(row.value), [row], `findByValue("${row.value}")`);
    },
  };
}
