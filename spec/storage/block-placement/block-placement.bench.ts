/** Budgets of block-placement: the traffic that a plan causes, mostly on 5 racks of 10 nodes. */
import { defineBench } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/storage/block-placement/stub.ts";

const racks = new Map(Array.from({ length: 50 }, (_, i) => [`n${i}`, `rack ${i % 5}`]));

/** The copies for 2,000 blocks. */
function copiesFor({ planRepairs }: typeof Stub, holders: (i: number) => string[]) {
  const blocks = new Map(Array.from({ length: 2_000 }, (_, i) => [`block ${i}`, holders(i)]));
  const actions = planRepairs(new Map(racks), blocks, new SeededRandom(1));
  return actions.filter((action) => action.type === "copy");
}

/** The most copies that one node receives. */
function busiest(actions: readonly Stub.Action[]): number {
  const received = new Map<string, number>();
  for (const { to } of actions.filter((action) => action.type === "copy"))
    received.set(to, (received.get(to) ?? 0) + 1);
  return Math.max(0, ...received.values());
}

export const bench = defineBench<typeof Stub>("block-placement", {
  counts: [
    {
      id: "cross-rack",
      rule: 6,
      what: "copies between racks, for 2,000 new blocks on 5 racks of 10 nodes",
      maxRatio: 1.2,
      run: (subject, counter) => {
        for (const { from, to } of copiesFor(subject, (i) => [`n${i % 50}`])) {
          if (racks.get(from) !== racks.get(to)) counter.add("copies", 1);
        }
      },
    },
    {
      id: "busiest-node",
      rule: 7,
      what: "copies to the busiest node, after a node with 2,000 blocks has died",
      maxRatio: 2,
      run: (subject, counter) => {
        // Half of the blocks survive in one rack, and half in two.
        const holders = (i: number): string[] => [
          "dead",
          `n${i % 50}`,
          `n${(i + (i < 1_000 ? 5 : 1)) % 50}`,
        ];
        counter.add("copies", busiest(copiesFor(subject, holders)));
      },
    },
    {
      id: "uneven-racks",
      rule: 7,
      what: "copies to the busiest node, for 2,000 blocks that may go to a rack of 5 or of 295",
      maxRatio: 2,
      run: ({ planRepairs }, counter) => {
        const live = new Map(
          Array.from({ length: 300 }, (_, i) => [`n${i}`, `rack ${i < 5 ? 0 : 1}`]),
        );
        live.set("x", "rack x").set("y", "rack x");
        const blocks = new Map(Array.from({ length: 2_000 }, (_, i) => [`block ${i}`, ["x", "y"]]));
        counter.add("copies", busiest(planRepairs(live, blocks, new SeededRandom(1))));
      },
    },
    {
      id: "full-racks",
      rule: 7,
      what: "copies to the busiest node, for 2,000 blocks whose racks are full",
      maxRatio: 2,
      run: ({ planRepairs }, counter) => {
        const live = new Map([...racks, ["x", "rack x"], ["y", "rack y"]]);
        const blocks = new Map(Array.from({ length: 2_000 }, (_, i) => [`block ${i}`, ["x", "y"]]));
        counter.add("copies", busiest(planRepairs(live, blocks, new SeededRandom(1))));
      },
    },
  ],
});
