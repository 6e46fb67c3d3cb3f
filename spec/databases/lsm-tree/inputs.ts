/** Scripts of calls for `lsm-tree`. */
import fc from "fast-check";
import { arg, call, FRAGILE_TEXT, type Script, scripts, type Step, verbatim } from "kata/harness";

export interface Setup {
  readonly memtableEntries: number;
  readonly fanout: number;
}

const key = arg.key("abcdefgh".split(""));
const bound = arg.optional(key);

export const mixed = scripts<Setup>({
  setup: {
    memtableEntries: arg.wide(
      arg.oneOf([1, 2, 3, 4], [2 ** 32 + 1]),
      fc.integer({ min: 1, max: 12 }),
    ),
    fanout: arg.wide([2, 3, 2, 16], fc.integer({ min: 2, max: 16 })),
  },
  writes: {
    put: [12, key, arg.value(["1", "2", FRAGILE_TEXT], [""])],
    delete: [5, key],
    flush: [2],
    compact: [1],
  },
  reads: {
    get: [6, key],
    range: [4, bound, bound, arg.optional(arg.integer(0, Infinity, [1, 2, 3]))],
  },
  maxSteps: 40,
});

/** Keys that sort unexpectedly or are empty, and an empty value, under every kind of range. */
export const edges = mixed.with({
  stories: [1, 3, 100].map((memtableEntries) => {
    const bounds = [undefined, "", "B", "b"];
    const ranges = bounds.flatMap((from) =>
      bounds.flatMap((to) => [undefined, 0, 2].map((limit) => call("range", from, to, limit))),
    );
    const keys = ["a", "b", "c", ...key.edges];
    return {
      setup: { memtableEntries, fanout: 2 },
      steps: [
        ...keys.map((it) => call("put", it, "1")),
        call("put", "a", ""),
        call("delete", "A"),
        ...keys.map((it) => call("get", it)),
        ...ranges,
      ],
    };
  }),
});

/** Also many flushes of distinct keys, with a `compact` now and then, and short ranges of them. */
export const growing = mixed.with({
  stories: [
    {
      setup: { memtableEntries: 1, fanout: 3 },
      steps: [
        ...Array.from({ length: 120 }, (_, i) =>
          i % 70 === 20 ? call("compact") : call("put", `k${i}`, "1"),
        ),
        call("range", "k2", undefined, 2),
        call("range", "k2", "k201"),
      ],
    },
    // The memtable counts keys, not bytes or writes.
    {
      setup: { memtableEntries: 3, fanout: 2 },
      steps: [
        call("put", "a", "x".repeat(70_000)),
        ...Array<Step>(300).fill(call("put", "b", "1")),
      ],
    },
  ],
});

const GET = call("get", "m");
/** `call` formats its arguments, which is slow for thousands of steps. */
const putOf = (name: string): Step => ({
  ...verbatim(`put("${name}", "1")`),
  method: "put",
  args: [name, "1"],
});

/**
 * A value sinks into an old run. Then its key is written again or deleted, and that write sinks too,
 * under keys that lie all around it or all above it.
 */
export const sinkingScripts: fc.Arbitrary<Script<Setup, Step>> = fc
  .record({
    memtableEntries: fc.integer({ min: 1, max: 2 }),
    fanout: fc.integer({ min: 2, max: 3 }),
    before: fc.integer({ min: 0, max: 40 }),
    after: fc.integer({ min: 1, max: 30 }),
    prefixes: fc.constantFrom("zz", "az"),
    last: fc.constantFrom<Step>(call("delete", "m"), call("delete", "m"), call("put", "m", "new")),
  })
  .map(({ before, after, prefixes, last, ...setup }) => {
    const steps: Step[] = [call("put", "m", "old")];
    for (let i = 0; i < before; i += 1) steps.push(putOf(`b${i}`));
    steps.push(last);
    for (let i = 0; i < after; i += 1) {
      steps.push(putOf(`${prefixes[i % 2]}${i}`), GET);
    }
    return { setup, steps: [...steps, call("range", "m", "n")] };
  });

export const oddKeys = mixed.with({
  hostileKeys: true,
  stories: [
    {
      setup: { memtableEntries: 2, fanout: 2 },
      steps: [
        ...["\ud800", "__proto__", "\uffff", "😀"].map((it) => call("put", it, "1")),
        call("range"),
      ],
    },
  ],
});
