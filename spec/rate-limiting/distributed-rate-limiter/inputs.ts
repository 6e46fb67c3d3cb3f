/** Timelines for `distributed-rate-limiter`. */
import fc from "fast-check";
import { arg, awkward, call, inSwarm, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { Setup } from "./nodes.ts";

type Story = Script<Setup, Step>;
interface Traffic {
  readonly nodes?: number;
  readonly keys?: readonly string[];
  /** The pauses, in windows. */
  readonly waits: readonly number[];
  readonly storeFails?: boolean;
  /** Also asks for all that is left, now and then and at the end. */
  readonly takesRest?: boolean;
  readonly maxSteps?: number;
}

/** Pauses depend on the window, so each length of window has its own timelines. */
export function traffic({
  nodes = 9,
  keys = ["a", "a", "a", "b"],
  waits,
  storeFails = false,
  takesRest = false,
  maxSteps = 30,
}: Traffic): fc.Arbitrary<Story> {
  const node = Array.from({ length: nodes }, (_, i) => `n${i}`);
  const scripts = (windowMs: number): fc.Arbitrary<Story> =>
    timelines<Setup>({
      setup: {
        limit: arg.wide(arg.oneOf([1, 2, 3, 4, 5, 6], [0, 1e6]), awkward.count(0, 1e6)),
        windowMs: [windowMs],
        onStoreError: ["deny", "allow"],
      },
      writes: { tryAcquire: [9, node, keys, arg.optional([1, 1, 1, 2, 2, 3, 3, 5, 7])] },
      reads: { takeRest: [takesRest ? 2 : 0, node, ["a"]] },
      ports: { store: { weight: storeFails ? 9 : 5, answersLate: true, rejects: storeFails } },
      waitsMs: waits.map((windows) => Math.floor(windows * windowMs)),
      races: ["same tick", "on answer"],
      maxSteps,
    });
  const round = fc.oneof(
    { withCrossShrink: true },
    ...[10, 100, 1, 1e9].map((ms, i) => ({ arbitrary: scripts(ms), weight: i < 2 ? 20 : 1 })),
  );
  return inSwarm(round, fc.oneof(...[49, 7, 103, 3_600_000, 999_999_937].map(scripts)));
}

/** Each request is answered before the next step. */
export const inTurn = ({ setup, steps }: Story): Story => ({
  setup,
  steps: steps.flatMap((step) => [step, event.finishAll]),
});

/** Running store calls end before each pause of at least this many windows. */
export const settlesBefore =
  (windows: number) =>
  ({ setup, steps }: Story): Story => {
    const isLong = ({ method, args }: Step): boolean =>
      method === wait(0).method && Number(args[0]) >= windows * setup.windowMs;
    return { setup, steps: steps.flatMap((step) => (isLong(step) ? [finishAll, step] : step)) };
  };

export const usual: Setup = { limit: 5, windowMs: 100, onStoreError: "deny" };
const story = (...steps: Step[]): Story => ({ setup: usual, steps });
/** Even nodes rely on the default cost. */
const ask = (node: number, cost: number, key = "a"): Step =>
  call("tryAcquire", `n${node}`, key, ...(cost === 1 && node % 2 === 0 ? [] : [cost]));
const { finishAll, sameTick, wait } = event;
const resolve = (pick = 0): Step => event.resolve("store", pick);

/** `count` requests of cost 1 at once, then one for all that is left. */
export const atOnce = (count: number, nodes = 2): Story =>
  story(
    ...Array.from({ length: count }, (_, i) => [sameTick, ask(i % nodes, 1)]).flat(),
    finishAll,
    call("takeRest", "n0", "a"),
  );
export const oneByOne = (...costs: number[]): Story =>
  inTurn(story(...costs.map((cost) => ask(0, cost))));

/** A denied caller at once asks for what is left, and overtakes any refund that is still running. */
export const afterDenial = story(
  ask(0, 3),
  finishAll,
  ask(0, 4),
  event.onNextAnswer,
  ask(1, 2),
  resolve(),
  resolve(-1),
);
export const windowEdge = inTurn(
  story(wait(40), ask(0, 5), wait(59), ask(0, 1), wait(1), ask(0, 1)),
);

/** The window's number needs more than 32 bits, as it does on a real clock. */
export const lateEdges = [1.7e12, 1e15 - 1_000].map((startMs) =>
  story(wait(startMs), ...windowEdge.steps),
);
export const largeCosts: Story = {
  ...oneByOne(300_001, 800_000, Number.MAX_SAFE_INTEGER, 699_999, 1),
  setup: { ...usual, limit: 1e6 },
};

const full = [ask(0, 5), finishAll];
const reject = event.reject("store");
/** Two requests of one node reach the store just as their window ends. */
export const lateArrivals = story(...full, ask(0, 1), ask(0, 1), wait(100));
/** Requests at the start of a window, which the store answers in its last millisecond. */
export const slowAnswers: Story[] = [49, 999_999_937].map((windowMs) => ({
  setup: { ...usual, limit: 1e6, windowMs },
  steps: [1, 2, 3].flatMap(() => [
    ask(0, 999_999),
    wait(windowMs - 1),
    finishAll,
    ask(1, 2),
    finishAll,
    wait(1),
  ]),
}));
export const failedBooking = story(...full, ask(1, 1), reject, finishAll, ask(2, 1));
export const failedRefund = story(...full, ask(1, 1), resolve(), reject);

/** A refund to an expired counter recreates it below zero. */
export const lateRefund = story(
  ask(0, 5),
  ask(1, 1),
  ask(2, 2),
  resolve(),
  resolve(),
  wait(200),
  resolve(-1),
  wait(100),
);

/** Two keys that a careless counter name would merge. */
export const alike = fc.oneof(
  ...[
    ["a", "A"],
    ["a", " a"],
    ["1", "11"],
    ["0", "00"],
  ].map((keys) => traffic({ keys, waits: [0.25, 1, 2] }).map(inTurn)),
);

const longKeys = (length: number): string[] => [
  ...["a", "b"].map((end) => end.padStart(length, "x")),
  ...awkward.longKeys(length),
];
const SEPARATORS = [":", "_", "-", ".", "/", "|", "#", " ", "", "::", "%3A", "\\:"];

export const similarKeys = eachOnce([
  "a",
  "A",
  " a",
  "a ",
  "é",
  "Aa",
  "BB",
  "costarring",
  "liquid",
  ...longKeys(250),
]);
export const oddKeys = eachOnce(
  [
    ...SEPARATORS.map((separator) => `a${separator}b`),
    ["a", "a:0", "0:a", "a\u0000", "\ud800", "\ud801", "é", "e\u0301", "constructor", "__proto__"],
    ["", " ", "\t", ...longKeys(4_201)],
  ].flat(),
);

/** With a limit of 1, each of the keys must be allowed once. */
function eachOnce(keys: readonly string[]): Story {
  return {
    setup: { limit: 1, windowMs: 100, onStoreError: "deny" },
    steps: keys.map((key, node) => ask(node, 1, key)),
  };
}

/** Calls from window 1 land in window 11, where "a1" + "1" reads like "a" + "11". */
export const gluedNames = story(
  wait(100),
  ask(0, 5, "a1"),
  ask(1, 5, "1a"),
  wait(1_000),
  event.takeEffect("store", 0),
  event.takeEffect("store", -1),
  ask(2, 5),
  resolve(-1),
);

/** A call lands so many windows later that a number which wraps around would name the same counter. */
export const wrappedWindow = story(
  ask(0, 5),
  wait(100 * 65_536 * 375),
  event.takeEffect("store", 0),
  ask(1, 5),
  resolve(-1),
);
