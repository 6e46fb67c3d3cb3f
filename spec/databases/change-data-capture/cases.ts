/** Worked cases of `change-data-capture`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/change-data-capture/stub.ts";
import { Database } from "./database.ts";

export function sizeCases({ Connector }: Pick<typeof Stub, "Connector">): WorkedCases {
  return {
    "transaction T writes 1,100 rows while 1,100 others begin, and commits after them all": () => {
      const source = new Database(0);
      const connector = new Connector({ source, batch: 3_300, chunkSize: 1 });
      source.write("T", "first", "x");
      for (const i of upTo(1_100)) source.write(`U${i}`, "u", "y");
      for (const i of upTo(1_099)) source.write("T", `t${i}`, "x");
      for (const i of upTo(1_100)) source.end(`U${i}`, "commit");
      equal(connector.poll()?.length, 1_100, "changes in the poll that reads all but T's commit");
      source.end("T", "commit");
      equal(connector.poll()?.length, 1_100, "changes in the poll that reads T's commit");
    },
  };
}
