/** Scripts for `btree-index`, with enough keys and steps for a tree of several levels. */
import { arg, awkward, call, type Script, scripts, type Step } from "kata/harness";
import type { BTreeOptions, RangeOptions } from "../../../katas/databases/btree-index/stub.ts";

const key = arg.key(Array.from("abcdefghijklmnopqrstuvwxyz"));
const range = arg.options<RangeOptions>({
  from: arg.optional(key),
  to: arg.optional(key),
  reverse: arg.optional([true, false]),
  limit: arg.optional(arg.integer(0, Infinity, [1, 2, 3, 6])),
});

export const mixed = scripts<BTreeOptions>({
  setup: {
    maxKeys: arg.wide(
      arg.oneOf([3, 3, 5, 7], [1_023]),
      awkward.count(1, 15).map((half) => 2 * half + 1),
    ),
  },
  writes: { set: [6, key, arg.value()], delete: [3, key] },
  reads: { get: [2, key], range: [2, range], size: 1 },
  maxSteps: 80,
  maxSize: 300,
});

const bounds = ["", "b", "c", "f"].flatMap((from) =>
  ["", "b", "e", "f"].map((to) => ({ from, to })),
);

export const ranges = mixed.only("set", "delete", "range").with({
  // Bounds on keys, between them and the wrong way round, in a tree of two levels.
  stories: [{}, { reverse: true }, { reverse: true, limit: 1 }].map((more) => ({
    setup: { maxKeys: 3 },
    steps: [
      ...Array.from("abdfgh", (name) => call("set", name, 1)),
      ...bounds.map((it) => call("range", { ...it, ...more })),
    ],
  })),
});

const fillAndEmpty = (maxKeys: number, keys: Iterable<string>): Script<BTreeOptions, Step> => ({
  setup: { maxKeys },
  steps: [
    ...Array.from(keys, (it) => call("set", it, 1)),
    ...Array.from(keys, (it) => call("delete", it)),
  ],
});

/** In the stories, a page runs low beside a full one, and the root is emptied again. */
export const writes = mixed.only("set", "delete").with({
  stories: [fillAndEmpty(3, "abcde"), fillAndEmpty(5, "abcdefgh")],
});

/** Keys that sort in another way as numbers, by length or in a dictionary. */
const odd = arg.key(["a", "B", "aa", "10", "9", "é"], []);
const sorting = (...keys: string[]): Script<BTreeOptions, Step> => ({
  setup: { maxKeys: 3 },
  steps: [...keys.map((it) => call("set", it, 1)), call("range"), call("range", { reverse: true })],
});

const longKeys = (length: number): Script<BTreeOptions, Step> =>
  fillAndEmpty(
    3,
    awkward.longKeys(length).flatMap((it) => [it, `${it}a`]),
  );

export const oddKeys = ranges.with({
  writes: { set: [6, odd, [1]], delete: [1, odd] },
  stories: [sorting("a", "B"), sorting("9", "10"), sorting("é", "f"), longKeys(201)],
});

export const hostileKeys = ranges.with({
  hostileKeys: true,
  maxSteps: 30,
  stories: [sorting("\uffff", "😀", "\ud800", "a\0", "a", "__proto__", ""), longKeys(4_201)],
});
