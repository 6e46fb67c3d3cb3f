/** Properties of `btree-index`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  construct,
  defineSpec,
  equal,
  holds,
  longScripts,
  notIntegersIn,
  perform,
  system,
} from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/databases/btree-index/stub.ts";
import { sizeCases } from "./cases.ts";
import { hostileKeys, mixed, oddKeys, ranges, writes } from "./inputs.ts";
import { NaiveIndex } from "./model.ts";
import { drawPages, judgePages } from "./pages.ts";

type Order = "ascending" | "descending" | "shuffled";

function inOrder(sorted: readonly string[], order: Order, seed: number): string[] {
  if (order !== "shuffled") return order === "ascending" ? [...sorted] : sorted.toReversed();
  const random = new SeededRandom(seed);
  const ranked = sorted.map((key) => ({ key, rank: random.next() }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ key }) => key);
}

defineSpec<typeof Stub>("btree-index", ({ BTreeIndex }, check) => {
  const tree = system({ BTreeIndex }, (it, setup: Stub.BTreeOptions) => new it.BTreeIndex(setup));
  const likeNaive = tree.against({ BTreeIndex: NaiveIndex });

  check.model(
    "matches-model",
    {
      claim: "the index answers like a sorted Map",
      rule: [1, 3],
      points: 25,
      runs: 20,
      swarmRuns: 60,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "ranges",
    {
      claim: "a range is the matching part of the sorted pairs",
      rule: 3,
      points: 20,
      runs: 25,
      cases: sizeCases({ BTreeIndex }),
    },
    ranges,
    likeNaive,
  );

  check.referee(
    "page-invariants",
    {
      claim: "after every call, the pages are balanced, full enough and in order",
      rule: [4, 5, 6],
      points: 25,
      runs: 30,
      once: [longScripts(writes, 200)],
    },
    writes,
    {
      subject: (options) => {
        const index = new BTreeIndex(options);
        return (step) => {
          perform(index as never, step);
          const levels = index.levels();
          return { levels, [fc.toStringMethod]: () => drawPages(levels) };
        };
      },
      referee: ({ maxKeys }) => {
        const keys = new Set<string>();
        return ({ method, args: [key] }, { levels }) => {
          keys[method === "set" ? "add" : "delete"](key as string);
          judgePages(levels, maxKeys, [...keys].sort(), `in ${drawPages(levels)}, `);
        };
      },
    },
  );

  const orders = fc.constantFrom<Order>("ascending", "descending", "shuffled");
  const cycles = (maxKeys: fc.Arbitrary<number>, keys: fc.Arbitrary<number>) =>
    fc.record({ maxKeys, keys, inserts: orders, deletes: orders });
  check.property(
    "grow-and-shrink",
    {
      claim: "a tree that grows tall and is emptied again stays valid and loses nothing",
      rule: [1, 3, 4, 5, 6],
      points: 15,
      runs: 10,
      once: [
        cycles(fc.constant(3), fc.constant(700)),
        cycles(fc.constant(1_023), fc.constant(2_500)),
      ],
    },
    cycles(fc.constantFrom(3, 5, 9), fc.integer({ min: 1, max: 120 })),
    ({ maxKeys, keys: count, inserts, deletes }) => {
      const keys = Array.from({ length: count }, (_, i) => `${i}`.padStart(4, "0"));
      const index = new BTreeIndex<string>({ maxKeys });
      const live = new Set<string>();
      const every = Math.ceil(count / (count > 120 ? 4 : 12));
      const audit = (step: string): void => {
        if (live.size % every !== 0 && live.size !== count) return;
        const sorted = keys.filter((key) => live.has(key));
        judgePages(index.levels(), maxKeys, sorted, `after ${step}, `);
        const pairs = sorted.map((key) => [key, key]);
        equal(index.range(), pairs, `range() after ${step}`);
        equal(index.range({ reverse: true }), pairs.reverse(), `the reverse range after ${step}`);
      };
      for (const key of inOrder(keys, inserts, 1)) {
        equal(index.set(key, key), true, `set("${key}")`);
        live.add(key);
        audit(`set("${key}")`);
      }
      for (const key of inOrder(keys, deletes, 2)) {
        equal(index.get(key), key, `get("${key}") with ${live.size} keys left`);
        equal(index.delete(key), true, `delete("${key}")`);
        live.delete(key);
        audit(`delete("${key}")`);
      }
    },
  );

  check.model(
    "edge-keys",
    { claim: 'keys are ordered by <, so "B" comes before "a"', rule: 2, points: 5, runs: 8 },
    oddKeys,
    likeNaive,
  );

  check.model(
    "hostile-keys",
    { claim: "any string is a key", rule: 10, points: 2, runs: 5, polish: true },
    hostileKeys,
    likeNaive,
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad key, limit or page size is refused and changes nothing",
      rule: 7,
      points: 3,
      polish: true,
    },
    {
      given: () => {
        const index = new BTreeIndex({ maxKeys: 3 });
        index.set("a", 1);
        return index;
      },
      unchanged: (index) => [index.size, index.range()],
      TypeError: [call("set", 7, 1), call("get", 7), call("delete", undefined)],
      RangeError: notIntegersIn(0, Infinity).map((limit) => call("range", { limit })),
    },
    {
      given: () => ({ BTreeIndex }),
      RangeError: [...notIntegersIn(3, 1_023), 1, 4, -3, 1_025].map((maxKeys) =>
        construct("BTreeIndex", { maxKeys }),
      ),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change an index", rule: 8, points: 3, polish: true, runs: 6 },
    ranges.with({ reads: { levels: [2] }, maxSteps: 20 }),
    tree,
  );

  check.vector(
    "results-stay",
    {
      claim: "values are not copied, and earlier results do not change",
      rule: [1, 8],
      points: 2,
      polish: true,
    },
    ['set("a", object), range(), set("a", 2)'],
    () => {
      const index = new BTreeIndex({ maxKeys: 3 });
      const object = {};
      index.set("a", object);
      holds(index.get("a") === object, 'get("a")', "the same object", "something else");
      const pairs = index.range();
      index.set("a", 2);
      holds(pairs[0]?.[1] === object, "the earlier range", "has the object", "does not");
    },
  );
});
