/** Scripts for `btree-index`, with enough keys and steps for a tree of several levels. */
import { arg, call, scripts } from "kata/harness";
import type { BTreeOptions, RangeOptions } from "../../../katas/databases/btree-index/stub.ts";

const key = arg.key(Array.from("abcdefghijklmnopqrstuvwxyz"));
const range = arg.options<RangeOptions>({
  from: arg.optional(key),
  to: arg.optional(key),
  reverse: arg.optional([true, false]),
  limit: arg.optional(arg.integer(0, Infinity, [1, 2, 3, 6])),
});
const tree = {
  setup: { maxKeys: arg.oneOf([3, 3, 5, 7], [1_023]) },
  writes: { set: [6, key, arg.value()], delete: [3, key] },
  maxSteps: 80,
} as const;

export const lookups = scripts<BTreeOptions>({
  ...tree,
  reads: { get: [2, key], size: 1 },
  maxSize: 300,
});
export const ranges = scripts<BTreeOptions>({ ...tree, reads: { range: [3, range] } });

/** The story grows a second level, and empties the root again. */
export const writes = lookups.only("set", "delete").with({
  stories: [
    {
      setup: { maxKeys: 3 },
      steps: [
        ...Array.from("abcde", (name) => call("set", name, 1)),
        ...Array.from("abcde", (name) => call("delete", name)),
      ],
    },
  ],
});

const odd = arg.key(["a", "B", "", "aa", "a\0", "10", "9", "é", "\uffff", "😀", "\ud800"]);
export const oddKeys = ranges.with({ writes: { set: [6, odd, [1]], delete: [1, odd] } });
