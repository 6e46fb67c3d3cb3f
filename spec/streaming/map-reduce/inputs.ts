/** Scripts of calls for `map-reduce`, and the sequences that chance rarely finds. */
import { arg, callAt, scripts, type Script, type Step } from "kata/harness";
import type { Setup } from "./referee.ts";

const worker = arg.key(["a", "b", "c"]);

export const mixed = scripts<Setup>({
  setup: {
    splits: arg.integer(1, 300, [1, 2, 3]),
    parts: arg.integer(1, 300, [2, 1, 3]),
    backupAfterMs: arg.optional(arg.integer(1, 1e12, [10, 1])),
  },
  writes: { assign: [10, worker], finish: [6, worker], fail: [1, worker], lose: [2, worker] },
  reads: { reducers: [1] },
  gapsMs: [0, 0, 1, 5, 10],
  maxSteps: 60,
  historySteps: 400,
  maxSize: 300,
});

/** Steps such as "assign a, finish a", 10 ms apart, and then `reducers()`. */
function story(setup: Setup, calls: string): Script<Setup, Step> {
  const steps = `${calls}, reducers`.split(", ").map((text, i) => {
    const [method, ...args] = text.split(" ");
    return callAt(10 * i, method!, ...args);
  });
  return { setup, steps };
}

const run = (name: string): string => `assign ${name}, finish ${name}`;
const onEach = (method: string): string =>
  Array.from({ length: 300 }, (_, i) => `${method} w${i}`).join(", ");

export const wideJob = story(
  { splits: 300, parts: 300 },
  ["assign", "finish", "assign", "finish"].map(onEach).join(", "),
);

export const losses = [
  story({ splits: 2, parts: 1 }, `${run("a")}, ${run("a")}, lose a, assign b, assign c`),
  story({ splits: 1, parts: 2 }, `${run("a")}, ${run("b")}, lose b, ${run("c")}`),
  story(
    { splits: 1, parts: 2 },
    `${run("a")}, assign b, lose a, ${run("c")}, ${run("c")}, assign c, finish b`,
  ),
  story({ splits: 1, parts: 1 }, `${run("a")}, assign b, lose a, finish b, assign c`),
  story({ splits: 1, parts: 1 }, `${run("a")}, lose a, ${run("b")}, lose a, assign c`),
];

export const races = [
  "assign a, assign b, finish b, lose b, assign c, assign b, finish a, assign a",
  "assign a, assign b, finish b, lose a, assign c",
  "assign a, assign b, fail a, assign c, assign a",
  `${run("a")}, assign b, lose a, assign c, assign a, assign d`,
  `${run("a")}, assign b, assign c, finish c, finish b`,
].map((calls) => story({ splits: 1, parts: 1, backupAfterMs: 10 }, calls));

/** The backup is too young for one of its own when the first attempt is lost. */
export const youngBackup = story(
  { splits: 1, parts: 1, backupAfterMs: 25 },
  "assign a, assign b, assign b, assign b, lose a, assign c, assign c",
);

/** A task that starts after a pause is young, and one that spans the pause is old. */
export const pauses = [3, 25, 50 * 24].map((hours): Script<Setup, Step> => {
  const laterMs = hours * 3_600_000;
  return {
    setup: { splits: 2, parts: 1, backupAfterMs: 10 },
    steps: [
      callAt(0, "assign", "a"),
      ...["b", "c", "d"].map((name) => callAt(laterMs, "assign", name)),
      callAt(laterMs + 9, "assign", "d"),
      callAt(laterMs + 10, "assign", "d"),
    ],
  };
});

/** A map's output is lost after a reduce has begun, and its other attempt then wins. */
export const lateWinners: Script<Setup, Step>[] = [
  ["a", "b"],
  ["b", "a"],
].map(([first, second]) =>
  story(
    { splits: 1, parts: 2, backupAfterMs: 10 },
    `assign a, assign b, finish ${first}, assign c, lose ${first}, finish ${second}, assign d`,
  ),
);
