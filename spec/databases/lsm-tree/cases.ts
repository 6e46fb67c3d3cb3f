/** Worked cases of `lsm-tree`, for what random inputs do not reach. */
import { equal, upTo, within, type WorkedCases } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/databases/lsm-tree/stub.ts";
import { Runs } from "./runs.ts";

/** Stores the even keys, and asks for odd ones. At a true rate of 2%, 50 of 1,000 are 6.8 standard deviations away. */
function judgeFilter(
  LsmTree: typeof Stub.LsmTree,
  keys: number,
  keyAt: (i: number) => string,
): void {
  const runs = new Runs();
  const tree = new LsmTree({ runs, memtableEntries: keys, fanout: 2, hash: hash32 });
  for (const i of upTo(keys)) tree.put(keyAt(2 * i), "1");
  tree.flush();
  equal(tree.range().length, keys, "the length of range()");
  runs.events = [];
  for (const i of upTo(1_000)) tree.get(keyAt(2 * i + 1));
  within(runs.events.length, 0, 50 * runs.stored.size, "calls for 1,000 absent keys of that kind");
}

export function filterCases({ LsmTree }: Pick<typeof Stub, "LsmTree">): WorkedCases {
  return {
    "a run has 300 keys that differ only between 120 equal characters on each side": () => {
      judgeFilter(LsmTree, 300, (i) => `${"x".repeat(120)}${i}${"x".repeat(120)}`);
    },
    "a run has 12,000 keys": () => {
      judgeFilter(LsmTree, 12_000, (i) => `${1e5 + i}`);
    },
  };
}
