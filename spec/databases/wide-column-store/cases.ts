/** Worked cases of `wide-column-store`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/wide-column-store/stub.ts";
import { MemoryDisk } from "./model.ts";

export function tombstoneCases({ WideTable }: Pick<typeof Stub, "WideTable">): WorkedCases {
  return {
    '9,999 deleted rows lie before the row "z", and are purged at once': () => {
      const disk = new MemoryDisk();
      const table = new WideTable(disk);
      for (const i of upTo(9_999)) table.deleteRow("p", `${1e4 + i}`, 1);
      table.put("p", "z", { x: "1" }, 1);
      equal(
        table.slice("p", "", 1),
        [{ key: "z", columns: { x: "1" } }],
        "a slice before the purge",
      );
      table.purge(2);
      equal([...disk.scan("p", "")].length, 1, "rows on the disk afterward");
    },
  };
}

export function sizeCases({ WideTable }: Pick<typeof Stub, "WideTable">): WorkedCases {
  return {
    "10,000 rows of one partition have the same value": () => {
      const table = new WideTable(new MemoryDisk());
      for (const i of upTo(10_000)) table.put("p", `${1e4 + i}`, { x: "1" }, 1);
      equal(table.search("x", "1").length, 10_000, "rows that search finds");
      equal(table.slice("p", "", 2 ** 32).length, 10_000, "rows in a slice with a limit of 2^32");
    },
  };
}
