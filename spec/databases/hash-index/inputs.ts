/** Scripts for `hash-index`. A value is text with one character per byte. */
import { arg, awkward, call, scripts, type Step } from "kata/harness";

export interface Setup {
  readonly maxFileBytes: number;
}

export const reopen = call("reopen");
export const merge = call("merge");

const SHORT_VALUES = ["1", "22", "333", "", "\0".repeat(14), "\xff\n\0\xc3"];
/** Two of these never share a small file, and the last ones do not even fit alone. */
const LONG_VALUES = [30, 45, 57, 90, 140].map((length) => "x".repeat(length));
const key = arg.key(["a", "b", "c"], ["", "A", "é", "😀", "\0\n"]);

export const mixed = scripts<Setup>({
  setup: { maxFileBytes: arg.wide([64, 65, 100, 512], awkward.count(64, Infinity)) },
  writes: {
    put: [8, key, arg.value([...SHORT_VALUES, ...LONG_VALUES], [])],
    delete: [4, key],
    reopen: [3],
    merge: [1],
  },
  reads: { get: [10, key], keys: [1], size: 1 },
  maxSteps: 40,
  maxSize: 300,
  historySteps: 500,
  // The sequences with restarts go deeper.
  depth: 3,
  // The smallest record may consist of zeros alone.
  stories: [
    {
      setup: { maxFileBytes: 512 },
      steps: [call("put", "", ""), call("put", "a", "1"), reopen, call("keys")],
    },
  ],
});

/** Whatever the format, some pair of these records fills a file exactly. */
export const exactFits = {
  setup: { maxFileBytes: 100 },
  steps: Array.from({ length: 100 }, (_, length) =>
    [100, 0, length].map((bytes) => call("put", "a", "x".repeat(bytes))),
  ).flat(),
};

export const hugeFiles = [2 ** 31, 2 ** 32 + 1].map((maxFileBytes) => ({
  setup: { maxFileBytes },
  steps: ["a", "b"].map((it) => call("put", it, "1")),
}));

/** All or nearly all of the files are garbage, which this store or an earlier one has left. */
export const emptied = [call("delete", "a"), call("put", "a", "")].flatMap((last) =>
  [[last], [last, reopen], [merge, last]].map((end) => ({
    setup: { maxFileBytes: 64 },
    steps: [...LONG_VALUES.map((it) => call("put", "a", it)), ...end, merge],
  })),
);

export const oddKeys = mixed.with({
  stories: [["\ufeffa"], ["__proto__", "constructor"], ["é", "e\u0301"]].map((keys) => {
    const look = [call("keys"), ...keys.map((it) => call("get", it))];
    const puts = keys.map((it, i) => call("put", it, `${i}`));
    return {
      setup: { maxFileBytes: 64 },
      steps: [...look, ...puts, reopen, ...look, merge, ...look],
    };
  }),
});

const writes = mixed.only("put", "delete", "reopen", "merge");

export const churn = writes
  .with({ maxSteps: 50 })
  .map(({ setup, steps }) => ({ setup, steps: [...steps, merge] }));

/** Short, because each of their bytes is a crash point. */
export const shortWrites = writes.with({
  writes: { put: [8, key, arg.value(SHORT_VALUES, [])], merge: [0] },
  maxSteps: 5,
});

export const laterSteps = shortWrites
  .with({ writes: { reopen: [0], merge: [3] }, maxSteps: 3 })
  .map(({ steps }): Step[] => [...steps, call("put", "c", "9")]);

const twoKeys = arg.key(["a", "b"], []);

/** Leaves the values and tombstones of a key in different files. */
export const spreadWrites = writes.with({
  writes: {
    put: [8, twoKeys, ["1", "", "\xff\n\0\xc3", "x".repeat(30), "y".repeat(30)]],
    delete: [4, twoKeys],
  },
  maxSteps: 9,
});
