/** Timelines for `fallback-chain`. */
import fc from "fast-check";
import { arg, awkward, call, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";

export interface StageSetup {
  readonly timeoutMs: number;
  /** Its `accepts` refuses "unusable", and throws on "garbled". */
  readonly isPicky?: boolean;
  readonly handles?: "all" | "nothing" | "throws";
  /** What it returns without a promise. */
  readonly atOnce?: string;
}

export interface Setup {
  readonly stages: readonly StageSetup[];
  readonly totalMs: number;
  readonly lastGoodMaxAgeMs?: number;
  /** What a call does when its signal aborts. Without it, signals are not judged. */
  readonly onAbort?: "works on" | "rejects" | "resolves";
  /** The caller overwrites its options and the outcomes. */
  readonly isRude?: boolean;
}

const [plain, picky] = [{ timeoutMs: 10 }, { timeoutMs: 20, isPicky: true }];
const [run, succeed, fail] = [call("run"), event.resolve("call"), event.reject("call")];
const single = { stages: [plain], totalMs: 100, lastGoodMaxAgeMs: 100 };
const repeat = (count: number, ...steps: Step[]): Step[] => Array<Step[]>(count).fill(steps).flat();

const anyStage: fc.Arbitrary<StageSetup> = fc.record(
  { timeoutMs: awkward.timeMs(1, 1e9), isPicky: fc.boolean() },
  { noNullPrototype: true },
);

export const mixed = timelines<Setup>({
  setup: {
    stages: arg.wide<Setup["stages"]>(
      arg.oneOf<Setup["stages"]>(
        [[picky, plain], [plain], [plain, picky, plain], [picky, { ...plain, atOnce: "default" }]],
        [[{ timeoutMs: 1 }, { timeoutMs: 1e9 }]],
      ),
      fc.array(anyStage, { minLength: 1, maxLength: 5 }),
    ),
    totalMs: arg.integer(1, 1e9, [100, 25, 20]),
    lastGoodMaxAgeMs: arg.optional(arg.integer(1, 1e9, [20, 100])),
  },
  writes: { run: [4] },
  ports: {
    call: { throws: true, results: arg.optional(arg.value(["unusable", "garbled"])) },
  },
  waitsMs: [20, 10, 9, 1],
  maxSteps: 14,
  maxSize: 10,
  historySteps: 40,
  stories: [
    { setup: single, steps: repeat(155, run, succeed, run, fail) },
    { setup: { stages: Array(260).fill(plain), totalMs: 1e9 }, steps: [run, ...repeat(260, fail)] },
  ],
});

export const stoppers = (["nothing", "throws", "all"] as const).flatMap((handles) => [
  [{ ...picky, handles }, plain],
  [plain, { ...picky, handles }],
]);

export const lateValue: Script<Setup, Step> = {
  setup: { ...single, onAbort: "works on" },
  steps: [run, event.wait(10), succeed, run, fail],
};

export const lateError: Script<Setup, Step> = {
  setup: { stages: [plain, plain], totalMs: 100, onAbort: "works on" },
  steps: [run, event.wait(10), fail],
};

export const AGES: Script<Setup, Step>[] = [
  // The age counts from the arrival, and serving the value does not renew it.
  ...[100, 1e9].map((ms) => ({
    setup: { ...single, lastGoodMaxAgeMs: ms },
    steps: [run, event.wait(9), succeed, event.wait(ms), run, fail, event.wait(1), run, fail],
  })),
  ...[0, "", null, undefined].map((value) => ({
    setup: single,
    steps: [run, event.resolve("call", 0, value), run, fail],
  })),
  // A value that arrives while a run is under way counts for it.
  { setup: single, steps: [run, run, event.resolve("call", 1), fail] },
  { setup: { ...single, stages: [plain, plain] }, steps: [run, fail, succeed, run, fail, fail] },
  // A second win renews the age, whether its value is the same or not. A refused value does not.
  ...["same", "other", undefined, "unusable", "garbled"].map((value) => ({
    setup: { ...single, stages: [picky] },
    steps: [
      run,
      event.resolve("call", 0, "same"),
      event.wait(60),
      run,
      event.resolve("call", 0, value),
      ...repeat(3, event.wait(40), run, fail),
    ],
  })),
  // The older of two runs wins last.
  {
    setup: single,
    steps: [run, run, event.resolve("call", 1), event.wait(5), succeed, event.wait(100), run, fail],
  },
];
