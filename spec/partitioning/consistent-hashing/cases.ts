/** Worked cases of `consistent-hashing`, for what random inputs do not reach. */
import { close, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/consistent-hashing/stub.ts";

export function sizeCases({ HashRing }: Pick<typeof Stub, "HashRing">): WorkedCases {
  return {
    '5 nodes of 1,024 virtual nodes lie between a key and the only point of "z"': () => {
      const ring = new HashRing({
        hash: (text) => (text === "z" ? 1e6 : Number(text.split("#")[1] ?? 0)),
        vnodes: 1_024,
      });
      for (const i of upTo(5)) ring.add(`n${i}`);
      ring.add("z", 1);
      equal(ring.owners("k", 6)[5], "z", "the last of the key's 6 owners");
    },
  };
}

export function precisionCases({ HashRing }: Pick<typeof Stub, "HashRing">): WorkedCases {
  return {
    "on a ring of 4,000,000,000 points, two nodes sit at 3,000,000,000 and on the next point":
      () => {
        const ring = new HashRing({ hash: Number, space: 4e9, vnodes: 1 });
        for (const node of ["3000000000", "3000000001"]) ring.add(node);
        close(
          ring.share("3000000001") * 4e9,
          1,
          "the second node's share, times the number of points",
        );
      },
  };
}
