/** Timelines for `bulkhead`. Races come only where the rules fix their outcome. */
import { arg, awkward, call, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { BulkheadOptions } from "../../../katas/resilience/bulkhead/stub.ts";

export type Setup = Omit<BulkheadOptions, "scheduler">;
export type TaskKind = (typeof TASK_KINDS)[number] | "calls run";

const TASK_KINDS = ["throws", "returns", "returns a thenable"] as const;
const signals = ["s", "t", "u"];
const id = arg.newId();

export const mixed = timelines<Setup>({
  setup: {
    maxConcurrent: arg.integer(1, 1e6, [1, 2, 3]),
    maxQueued: arg.integer(0, 1e6, [2, 0, 1, 4]),
    maxWaitMs: arg.wide(arg.oneOf([10, 5, 0, Infinity], [1e9]), awkward.timeMs(0, 1e9)),
  },
  writes: { run: [7, id, arg.optional(signals)], runTaskThat: [2, TASK_KINDS, id] },
  ports: { task: { results: arg.optional(arg.value([undefined])) } },
  waitsMs: [10, 5, 1, 4, 9],
  signals,
  maxSteps: 20,
  // Each step also reads both getters.
  historySteps: 160,
  // Stories have the crowds.
  maxSize: 20,
});

/** Plain tasks that wait as long as it takes. */
const basic = mixed
  .only("run")
  .with({ setup: { maxWaitMs: [Infinity] }, writes: { run: [7, id] }, waitsMs: [1], signals: [] });

const { resolve, wait, sameTick, onNextAnswer } = event;
const run = (name: string, ...signal: string[]): Step => call("run", name, ...signal);
const crowd = (size: number, step: Step): Step[] =>
  Array<Step>(2 * size)
    .fill(step)
    .map((it, i) => (i % 2 === 0 ? sameTick : it));
const story = (more: Partial<Setup>, steps: Step[]): Script<Setup, Step> => ({
  setup: { maxConcurrent: 1, maxQueued: 1e6, maxWaitMs: Infinity, ...more },
  steps,
});

export const bursts = basic.with({
  races: ["same tick"],
  stories: [
    story({ maxConcurrent: 1e6 }, crowd(260, run("A"))),
    story({}, [call("fillAnotherBulkhead"), run("A"), run("B")]),
  ],
});

export const nested = basic.with({
  writes: { runTaskThat: [4, ["calls run"], id] },
  stories: [
    story({ maxQueued: 1 }, [call("runTaskThat", "calls run", "A"), run("B")]),
    story({ maxQueued: 0 }, [call("runTaskThat", "calls run", "A")]),
    story({ maxConcurrent: 2 }, [call("runTaskThat", "calls run", "A"), run("B")]),
  ],
});

/** Starting each task from within the one before overflows the stack. */
export const CROWD = story({}, [run("A")].concat(crowd(4_000, call("runTaskThat", "throws", "B"))));

export const endings = basic.with({
  writes: { runTaskThat: [7, TASK_KINDS, id] },
  stories: [
    // The caller calls again at the moment of its answer.
    ...[resolve("task"), event.reject("task")].flatMap((end) => [
      story({ maxQueued: 0 }, [run("A"), onNextAnswer, run("B"), end]),
      story({ maxQueued: 1 }, [run("A"), run("B"), onNextAnswer, run("C"), end]),
    ]),
    CROWD,
  ],
});

/** With room in the queue, it does not matter whether a call comes before or after a release. */
export const overtakers = basic.with({
  setup: { maxQueued: [100] },
  races: ["microtasks"],
  stories: [
    story({}, [run("A"), run("B"), onNextAnswer, run("C")]),
    story({}, [
      run("A"),
      ...["B", "C", "D"].map((it) => call("runTaskThat", "returns", it)),
      run("E"),
    ]),
    ...[0, 1, 2, 3, 4, 5].map((count) =>
      story({}, [run("A"), run("B"), resolve("task"), event.microtasksLater(count), run("C")]),
    ),
  ],
});

export const timeouts = basic.with({
  setup: { maxWaitMs: [10, 5, 0] },
  waitsMs: [5, 1, 4, 9, 10],
  stories: [
    // Calls wait for days, in a bulkhead that has been busy for longer.
    story({ maxWaitMs: 1e9 }, [run("A"), wait(2 ** 32), run("B"), wait(1e9 - 1), wait(1)]),
    story({}, [run("A"), run("B"), wait(2 ** 40)]),
    ...[2, 49, 60_001].map((maxWaitMs) =>
      story({ maxWaitMs }, [
        run("A"),
        run("B"),
        wait(1),
        run("C"),
        wait(maxWaitMs - 2),
        wait(1),
        wait(1),
      ]),
    ),
  ],
});

export const leftovers = mixed.with({
  // A waiter that gets its slot, one that times out, and one that is aborted.
  stories: [resolve("task"), wait(10), event.abort("s")].map((end) =>
    story({ maxWaitMs: 10 }, [run("A", "t"), run("B", "s"), end]),
  ),
});

export const aborts = basic.with({
  writes: { run: [7, id, signals] },
  signals,
  stories: [
    // One signal for a running call and two waiters, with an unrelated call between them.
    story({}, [run("A", "s"), run("B", "s"), run("C", "t"), run("D", "s"), event.abort("s")]),
    // A task that started at once, or after a wait, ends either way after an abort.
    ...[[run("A", "s")], [run("A"), run("B", "s"), resolve("task")]].flatMap((start) =>
      [resolve("task"), event.reject("task")].map((end) =>
        story({}, [...start, run("C"), event.abort("s"), end]),
      ),
    ),
  ],
});
