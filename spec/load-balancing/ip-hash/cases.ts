import { upTo, within, type WorkedCases } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/ip-hash/stub.ts";

export function balanceCases({ IpHash }: Pick<typeof Stub, "IpHash">): WorkedCases {
  return {
    "20,000 addresses vary in their last two groups, and long IDs differ in one letter or its case":
      () => {
        const backends = ["a", "A", "b", "B", "c", "d", "e", "f"].map(
          (end) => `checkout.production.cluster.local/${end}`,
        );
        const balancer = new IpHash({ backends: [...backends], hash: hash32 });
        const picks = Array.from(upTo(20_000), (i) =>
          balancer.pick(`2001:db8::${(i >> 7).toString(16)}:${(i % 128).toString(16)}`),
        );
        for (const id of backends)
          within(picks.filter((it) => it === id).length, 2_125, 2_875, `clients of ${id}`);
      },
  };
}
