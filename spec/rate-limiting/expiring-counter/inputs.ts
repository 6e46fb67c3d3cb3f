/** Scripts of calls for `expiring-counter`. */
import { arg, callAt, type Script, scripts, type Step } from "kata/harness";
import type * as Stub from "../../../katas/rate-limiting/expiring-counter/stub.ts";

export type Setup = Omit<Stub.CounterOptions, "clock"> & { readonly createdAtMs?: number };

const key = arg.key(["a", "b", "c"], ["A", "10", "é"]);
const last = arg.optional([1]);

export const mixed = scripts<Setup>({
  setup: {
    slotMs: arg.integer(1, 1e9, [10, 1, 7]),
    slots: arg.integer(1, 10_000, [2, 3, 5]),
    maxKeys: arg.integer(0, 1e6, [2, 10]),
  },
  writes: { hit: [6, key, arg.optional(arg.integer(1, 1e6, [2, 5]))] },
  reads: { count: [2, key, last], total: [2, last], keys: [1] },
  gapsMs: [0, 0, 0, 1, 3, 9, 10],
  historySteps: 600,
  // Each key may have a ring of 10,000 slots.
  maxSize: 100,
  // A design that visits every elapsed slot is left to `silences`.
  maxPauseMs: 20_000,
});

/** A counter that is created in the middle of a slot. */
export const lateStart: Script<Setup, Step> = {
  setup: { slotMs: 10, slots: 2, maxKeys: 1, createdAtMs: 1_003 },
  steps: [callAt(1_005, "hit", "a"), callAt(1_019, "total"), callAt(1_020, "total")],
};

export const shorterWindows = mixed.with({
  setup: { slotMs: [10, 1, 7], slots: [3, 5, 300] },
  reads: { count: [3, key, [1, 2, 3]], total: [3, [1, 2, 3]] },
});

/** The clock steps back only right after `keys()`, which must have read it. */
export const backward = mixed.with({ gapsMs: [0, 3, 10, 20, -1, -10, -30] }).map((script) => ({
  setup: script.setup,
  steps: script.steps.flatMap((step, i): Step[] => {
    const beforeMs = script.steps[i - 1]?.atMs ?? 0;
    return step.atMs! < beforeMs ? [callAt(beforeMs, "keys"), step] : [step];
  }),
}));

export const silences = mixed.with({
  setup: { slotMs: [10, 1, 1e9], slots: [2, 1, 3, 300] },
  gapsMs: [0, 0, 0, 0, 1, 10, 20, 30, 60, 3_000, 1e9, 2 ** 32],
  stories: [
    {
      setup: { slotMs: 1, slots: 2, maxKeys: 1 },
      steps: [callAt(0, "hit", "a"), callAt(2 ** 52, "hit", "b"), callAt(2 ** 52, "total")],
    },
  ],
});

const anyLast = arg.optional([1, 2, 3, 4, 5, 6, 7]);

/** Pauses of whole slots, and every length of a shorter window. */
export const wholeSlots = mixed.with({
  setup: { slotMs: [49], slots: [7, 8, 11] },
  reads: { count: [3, key, anyLast], total: [3, anyLast] },
  gapsMs: [0, 0, 49, 49, 98, 147, 48, 1],
});
