/** Timelines for `query-batching`. */
import { arg, awkward, call, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";

export interface Setup {
  readonly windowMs?: number;
  readonly maxBatchSize?: number;
  readonly cache?: boolean;
  /** Its `cacheKey` is the key in lower case. */
  readonly ignoresCase?: boolean;
}

export const PARTIAL = ["an Error first", "an Error last"];
const BROKEN = ["too few values", "too many values", "text", "null"];
const key = arg.key<unknown>(["a", "b", "A", "c"], [0]);
const [load, end] = [call("load", "a"), event.resolve("batch")];
const story = (setup: Setup, ...steps: Step[]): Script<Setup, Step> => ({ setup, steps });
const inOneTick = (keys: unknown[]): Step[] =>
  keys.flatMap((it) => [event.sameTick, call("load", it)]).slice(1);
const crowd = inOneTick(Array.from({ length: 310 }, (_, i) => i));

export const mixed = timelines<Setup>({
  setup: {
    windowMs: arg.wide(arg.oneOf([5, 0, 1], [2 ** 30]), awkward.timeMs(0, 2 ** 33)),
    maxBatchSize: arg.wide([2, 1, 3, 100], awkward.count(1, Infinity)),
    cache: arg.optional([true]),
    ignoresCase: arg.optional([true]),
  },
  writes: { load: [10, key], clear: [2, key], prime: [1, key, arg.value()], clearAll: [1] },
  ports: { batch: { results: arg.optional(["falsy values", ...PARTIAL]) } },
  waitsMs: [5, 4, 1],
  races: ["same tick"],
  maxSteps: 20,
  maxSize: 20,
  historySteps: 200,
  stories: [
    // New keys keep coming, each well within a window of the last.
    story({ windowMs: 5 }, ...["a", "b", "c"].flatMap((it) => [call("load", it), event.wait(3)])),
    ...[{}, { maxBatchSize: 1_000 }].map((setup) =>
      story(setup, ...crowd, event.finishAll, ...crowd),
    ),
  ],
});

const four = inOneTick(["a", "b", "c", "d"]);
export const values = mixed.only("load").with({
  stories: [
    story({}, ...four, event.resolve("batch", 0, "falsy values"), ...four),
    story({ maxBatchSize: 2 }, ...four, event.resolve("batch", 1), end),
  ],
});

export const failures = mixed.only("load").with({
  ports: { batch: { throws: true, results: arg.optional(["a rejection with text"]) } },
  // What is known in the tick in which `batch` throws is free.
  races: [],
  stories: [{}, { maxBatchSize: 1 }].flatMap((setup) => [
    story(setup, event.throwNext("batch"), load, load),
    story(setup, load, event.reject("batch"), load),
  ]),
});

export const badAnswers = mixed.only("load").with({
  ports: { batch: { results: arg.optional(BROKEN) } },
  stories: BROKEN.map((kind) => story({}, load, event.resolve("batch", 0, kind), load)),
});

/** The first answer arrives when the key has been cleared, and perhaps become known again. */
export const lateAnswers = [call("clear", "a"), call("clearAll")].flatMap((clear) =>
  [[], [load], [call("prime", "a", 0)]].flatMap((again) =>
    [end, event.reject("batch")].flatMap((late) =>
      [0, 5].map((windowMs) =>
        story({ windowMs }, load, clear, ...again, event.wait(5), late, load),
      ),
    ),
  ),
);

export const many = mixed.with({
  writes: { loadMany: [10, [["a", "b", "a"], [], ["a"], ["c", "b", "A"]]] },
  ports: {
    batch: { results: arg.optional([...PARTIAL, "a rejection with text", "falsy values"]) },
  },
  // Repeated keys meet each option, within a batch and across two.
  stories: [true, false].flatMap((cache) =>
    [true, false].flatMap((ignoresCase) =>
      [1, 2, 3].map((maxBatchSize) =>
        story(
          { cache, ignoresCase, maxBatchSize },
          call("loadMany", ["a", "b", "a", "A", "c", "b"]),
          event.finishAll,
          load,
        ),
      ),
    ),
  ),
});

const LOOKALIKES = [1, "1", Number.NaN, undefined, null, "undefined", "__proto__", "constructor"];
export const lookalikes = story(
  {},
  ...inOneTick([...LOOKALIKES, Number.NaN]),
  end,
  ...inOneTick(LOOKALIKES),
);
