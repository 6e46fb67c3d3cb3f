/** Timelines for `hedge`, and scripts for `RatioBudget`. */
import { arg, call, type Script, scripts, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { RatioOptions } from "../../../katas/resilience/hedged-requests/stub.ts";

export interface Setup {
  readonly delayMs: number;
  readonly caller?: "overwrites its arguments after the call";
}

const id = arg.newId();
const PLAIN = [["a", "b", "c"], ["a"], ["a", "b", "a", "c", ""], ["a", "returns", "b"]];
const THROWING = [
  ["throws", "a", "b"],
  ["a", "throws", "b"],
  ["throws", "throws"],
];
const FATAL = [
  ["a", "fatal", "b"],
  ["fatal", "a"],
];
const ANY = [...PLAIN, ...THROWING, ...FATAL, ["rejects on abort", "a", "b"]];
const GRANTS = [[true, false], [false], [false, true], [true]];
const results = arg.optional(arg.value([undefined]));

const { wait } = event;
const [succeeds, fails] = [event.resolve("attempt"), event.reject("attempt")];
const story = (delayMs: number, replicas: string[], ...steps: Step[]): Script<Setup, Step> => ({
  setup: { delayMs },
  steps: [call("hedge", "A", replicas), ...steps],
});
const many = Array.from({ length: 300 }, (_, i) => `r${i}`);

/** No delay is 0, because a synchronous answer would tie with the next launch. */
export const mixed = timelines<Setup>({
  setup: { delayMs: arg.integer(1, 1e9, [10, 3]) },
  writes: { hedge: [2, id, ANY, arg.optional(GRANTS)] },
  ports: { attempt: { weight: 3, results } },
  waitsMs: [10, 9, 1, 3, 25],
  maxSteps: 15,
  // Calls share no state, so there is nothing to grow large or old.
  maxSize: 20,
  historySteps: 40,
  stories: [
    story(0, ["a", "b", "c"], event.resolve("attempt", 1)),
    story(1e9, ["a", "b"], wait(1e9 - 1), wait(1), succeeds),
  ],
});

export const failures = mixed.with({
  writes: { hedge: [2, id, [...PLAIN, ...THROWING]] },
  stories: [
    story(10, ["throws", "a"], succeeds),
    story(10, ["a", "b", "c"], wait(3), fails, wait(9), wait(1)),
    // The errors arrive in reverse.
    story(10, ["a", "b"], wait(10), event.reject("attempt", 1), fails),
    story(2, many, wait(1_000), ...many.map(() => fails)),
  ],
});

export const budgeted = mixed.with({
  writes: { hedge: [2, id, [...PLAIN, ...THROWING], GRANTS] },
  // Each pattern of three answers from the budget, with delays and failures in turn.
  stories: [0, 1, 2, 3, 4, 5, 6, 7].map((bits) => ({
    setup: { delayMs: 10 },
    steps: [
      call(
        "hedge",
        "A",
        many.slice(0, 5),
        [1, 2, 4].map((bit) => (bits & bit) > 0),
      ),
      ...[11, 12, 23].flatMap((ms) => [wait(ms), fails]),
      wait(10),
    ],
  })),
});

export const fatalities = mixed.with({
  writes: { hedge: [2, id, FATAL] },
  stories: [story(10, ["fatal", "a"], fails), story(10, ["fatal", "a", "b"], wait(10), fails)],
});

export const endings = mixed.with({
  stories: [
    story(10, ["a", "b"], succeeds),
    story(10, ["returns", "b"]),
    // One has failed, one wins, and one loses.
    story(10, ["a", "b", "c", "d"], wait(20), fails, succeeds),
    story(10, ["fatal", "a", "b"], wait(10), fails),
    story(10, ["rejects on abort", "a", "b"], wait(10), event.resolve("attempt", 1)),
    story(10, ["a"], fails),
  ],
});

export const overwritten = mixed.with({
  setup: { caller: ["overwrites its arguments after the call"] },
  writes: {
    hedge: [
      2,
      id,
      [
        ["a", "b", "c"],
        ["a", "__proto__", "constructor"],
      ],
    ],
  },
});

const [request, take] = [call("onRequest"), call("tryTake")];

/** Quarters of a token, which add up exactly even in floating point. */
export const requests = scripts<RatioOptions>({
  setup: {
    percent: arg.oneOf([50, 25, 75], [0, 100]),
    burst: arg.integer(1, 1e6, [1, 2, 3]),
  },
  writes: { onRequest: [4], tryTake: [1] },
  maxSteps: 60,
  maxSize: 300,
});

export const fractions = requests.with({
  setup: { percent: [10, 7, 33, 1] },
  // Ten times 0.1 is less than 1.
  stories: [
    { setup: { percent: 10, burst: 1 }, steps: [take, ...Array<Step>(10).fill(request), take] },
  ],
});
