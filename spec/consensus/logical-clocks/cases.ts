/** A backlog that the referee cannot follow. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/logical-clocks/stub.ts";

export function backlogCases({ TotalOrderBuffer }: typeof Stub): WorkedCases {
  return {
    "12,000 items from a wait for one heartbeat from b": () => {
      const buffer = new TotalOrderBuffer<number>(["a", "b"]);
      for (const i of upTo(12_000)) buffer.add({ time: i + 1, node: "a" }, i);
      const items = buffer.observe({ time: 12_000, node: "b" });
      equal(items.length, 12_000, "the number of items that it delivers");
      for (const [i, item] of items.entries()) equal(item, i, `the item delivered at index ${i}`);
    },
  };
}
