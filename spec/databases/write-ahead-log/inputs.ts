/** Scripts for `write-ahead-log`. A call on a transaction has it as its first argument. */
import type fc from "fast-check";
import { arg, call, type Domain, type Scripts, scripts, type Step, verbatim } from "kata/harness";

export const t1 = verbatim("t1");
const tx = [t1, verbatim("t2"), verbatim("t3"), t1];
const KEYS = ["a", "b", "c"];
const VALUES = ["1", "2", "3", "x".repeat(12)];

function scriptsOf(key: Domain<string>, value: Domain<string>): Scripts<object> {
  return scripts({
    writes: {
      set: [7, tx, key, value],
      delete: [3, tx, key],
      commit: [5, tx],
      rollback: [1, tx],
      reopen: [2],
    },
    reads: { get: [2, key], getIn: [4, tx, key], keys: [2] },
    maxSteps: 40,
    // A larger transaction would use up the time of the whole spec.
    maxSize: 100,

    // The sequences with restarts go deeper.
    depth: 3,
  });
}

/** A log must frame any text, so line breaks, quotes and zeros are no trivia here. */
export const mixed = scriptsOf(
  arg.key(KEYS, ["B", "é", "😀", "10", "9", "a\nb"]),
  arg.value(VALUES, ["", "é€", '"]]\n', "\0\0\0", "null", "\\", "\ufffd", "\r\n"]),
);
export const plain = scriptsOf(arg.key(KEYS, []), arg.value(VALUES, [])).withoutSweep();

/** Sets each key in one transaction, and commits it. */
export function commitOf(values: Record<string, string>): Step[] {
  const sets = Object.entries(values).map(([key, value]) => call("set", t1, key, value));
  return [...sets, call("commit", t1)];
}

const ODD_TEXTS = [
  "\ufeffa",
  "\ufeff",
  "__proto__",
  "constructor",
  "e\u0301",
  "é",
  "\uffff",
  "😀",
  "",
  " ",
  "\n",
];

export const oddTexts = plain.with({
  stories: [ODD_TEXTS.slice(0, 1), ODD_TEXTS].map((texts) => {
    const look = [call("keys"), ...texts.map((it) => call("get", it))];
    const commit = commitOf(Object.fromEntries(texts.map((it) => [it, it])));
    const deletion = [...texts.map((it) => call("delete", t1, it)), call("commit", t1)];
    const lookTwice = [...look, call("reopen"), ...look];
    const ownWrites = texts.map((it) => call("getIn", t1, it));
    return {
      setup: {},
      steps: [...look, ...commit, ...ownWrites, ...lookTwice, ...deletion, ...lookTwice],
    };
  }),
});

/** Few steps, because each of their bytes is a crash point. The last one commits a write. */
export function sessions(maxSteps: number, lastKey = "c"): fc.Arbitrary<Step[]> {
  const writes = mixed.only("set", "delete", "commit", "rollback").with({ maxSteps });
  return writes.map(({ steps }) => [...steps, ...commitOf({ [lastKey]: "9" })]);
}

/** Shows the value by its length. */
export function longSet(key: string, length: number): Step {
  const step = call("set", t1, key, "x".repeat(length));
  return length < 10 ? step : { ...step, ...verbatim(`set(t1, "${key}", "x" × ${length})`) };
}
