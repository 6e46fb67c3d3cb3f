import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/networking/ip-routing-table/stub.ts";

export function spellingCases({ RoutingTable }: Pick<typeof Stub, "RoutingTable">): WorkedCases {
  return {
    "a prefix is added, removed in another spelling, and added again": () => {
      const table = new RoutingTable();
      for (const [one, other] of [
        ["10.1.2.3/8", "10.0.0.0/8"],
        ["0000:0000:0000:0000:0000:ffff:192.168.100.200/128", "::FFFF:c0a8:64c8/128"],
      ] as const)
        equal(
          [table.add(one, "A"), table.remove(other), table.add(one, "A")],
          [true, true, true],
          `the results for ${one} and ${other}`,
        );
    },
  };
}

export function sizeCases({ RoutingTable }: Pick<typeof Stub, "RoutingTable">): WorkedCases {
  return {
    "12,000 routes of one length are added": () => {
      const table = new RoutingTable();
      for (const i of upTo(awkward.PAST_CAPS.batch))
        table.add(`10.${i >> 8}.${i % 256}.0/24`, `${i}`);
      equal(
        [table.size, table.lookup("10.0.0.1"), table.lookup("10.46.223.1")],
        [12_000, "0", "11999"],
        "the size, and the hops of the first and last route",
      );
    },
  };
}
