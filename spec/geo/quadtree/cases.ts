/** Worked cases of `quadtree`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/geo/quadtree/stub.ts";
import { SQUARE } from "./inputs.ts";

const spot = (x: number, y: number): Stub.Rect => ({ minX: x, minY: y, maxX: x, maxY: y });

export function crowdCases({ QuadTree }: Pick<typeof Stub, "QuadTree">): WorkedCases {
  return {
    "12,000 points share a position, and all but the last are removed": () => {
      const tree = new QuadTree({ bounds: SQUARE, capacity: 1 });
      for (const i of upTo(12_000)) tree.insert(`p${i}`, 3, 5);
      equal(tree.count(spot(3, 5)), 12_000, "the count at first");
      for (const i of upTo(11_999)) tree.remove(`p${i}`);
      equal(
        tree.query(SQUARE).map(({ id }) => id),
        ["p11999"],
        "the IDs that are left",
      );
    },
  };
}

export function moveCases({ QuadTree }: Pick<typeof Stub, "QuadTree">): WorkedCases {
  return {
    "a point moves by its last bits, within a box or across the middle": () => {
      for (const from of [0.3, 16, 32]) {
        for (const to of [from * (1 - Number.EPSILON), from * (1 + Number.EPSILON)]) {
          const tree = new QuadTree({ bounds: SQUARE, capacity: 1 });
          tree.insert("b", 1, 1);
          tree.insert("a", from, from);
          tree.insert("a", to, to);
          equal(
            [from, to].map((at) => tree.count(spot(at, at))),
            [0, 1],
            `the counts at the old x = y = ${from} and the new ${to}`,
          );
        }
      }
    },
  };
}
