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
    '66 nodes of 1,024 virtual nodes fill the points 0 to 67,583 in turn, and "z" sits at 67,600':
      () => {
        // "2048#5" is at 2,053.
        const hash = (text: string): number => {
          if (text === "z") return 67_600;
          const cut = text.indexOf("#");
          return cut < 0 ? Number(text) : Number(text.slice(0, cut)) + Number(text.slice(cut + 1));
        };
        const ring = new HashRing({ hash, space: 100_000, vnodes: 1_024 });
        for (const point of upTo(66 * 1_024)) if (point % 1_024 === 0) ring.add(`${point}`);
        ring.add("z", 1);
        equal(ring.owners("67583", 3), ["66560", "z", "0"], "the owners of a key at 67,583");
        equal(ring.owners("0", 67)[66], "z", "the last of the 67 owners of a key at 0");
        close(ring.share("z"), 17 / 100_000, 'share("z")');
        ring.remove("66560");
        equal(ring.owner("67583"), "z", "the owner of a key at 67,583, after its node is removed");
      },
    "1,100 nodes sit on the points 0 to 1,099": () => {
      const ring = new HashRing({ hash: Number, vnodes: 1 });
      for (const i of upTo(1_100)) ring.add(`${i}`);
      const owners = ring.owners("1", 2_000);
      equal(
        [owners.length, owners.at(-1)],
        [1_100, "0"],
        'the length and end of owners("1", 2000)',
      );
    },
    'on 8 points with a default of 1 virtual node, "a" has 1,023 at 0 and its last at 3, and "z" sits at 5':
      () => {
        const points = new Map([
          ["k2", 2],
          ["a#1023", 3],
          ["z", 5],
        ]);
        const ring = new HashRing({ hash: (text) => points.get(text) ?? 0, space: 8, vnodes: 1 });
        ring.add("a", 1_024);
        ring.add("z");
        equal(ring.owner("k2"), "a", "the owner of a key at 2");
        equal(ring.owners("k0", 2), ["a", "z"], "the owners of a key at 0");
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
