/** Timelines for `mutex-semaphore`: one with everything, and one for each rule with its stories. */
import { arg, awkward, call, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";

export interface Setup {
  readonly permits: number;
}
export interface Patience {
  readonly timeoutMs?: number | undefined;
  readonly signal?: string | undefined;
}

const signals = ["s", "t", "u"];
const [id, pick, weight] = [
  arg.newId(),
  [0, 1, 2],
  arg.optional(arg.wide([2, 1, 3], awkward.count(1, 9))),
];
const patience = arg.options<Patience>({
  timeoutMs: arg.optional(
    arg.wide(arg.oneOf([10, 7, 0], [1, 2 ** 32]), awkward.timeMs(0, 2 ** 32)),
  ),
  signal: arg.optional(signals),
});
const surroundings = { waitsMs: [10, 7, 3, 1, 6], signals, maxSteps: 25 };

export const mixed = timelines<Setup>({
  ...surroundings,
  setup: { permits: arg.wide(arg.oneOf([2, 1, 4, 3], [2 ** 32 + 1]), awkward.count(1, 20)) },
  writes: {
    acquire: [7, id, weight, patience],
    release: [5, pick],
    tryAcquire: [2, id, weight],
    releaseAgain: [1],
  },
  races: ["same tick"],
  historySteps: 300,
  // A story has the long queue.
  maxSize: 20,
});

const { wait, abort, sameTick } = event;
const acquire = (name: string, ...args: unknown[]): Step => call("acquire", name, ...args);
const release = call("release", 0);
const story = (permits: number, ...steps: Step[]): Script<Setup, Step> => ({
  setup: { permits },
  steps,
});

/** Everybody waits as long as it takes. */
const basic = mixed
  .only("acquire", "release")
  .with({ writes: { acquire: [6, id, weight] }, waitsMs: [1], signals: [] });

export const handovers = basic.with({
  stories: [
    story(1, acquire("A"), acquire("B"), acquire("C"), release, sameTick, acquire("D")),
    story(2, acquire("A"), acquire("B", 2, { signal: "s" }), acquire("C"), abort("s")),
  ],
});

export const queues = basic.with({
  writes: { tryAcquire: [2, id, weight] },
  stories: [
    story(
      2,
      acquire("A"),
      acquire("B", 2),
      acquire("C"),
      call("tryAcquire", "D"),
      release,
      release,
    ),
    // One release makes room for hundreds.
    story(
      300,
      acquire("A", 300),
      ...Array.from({ length: 310 }, (_, i) => [sameTick, acquire(`W${i}`)]).flat(),
      release,
    ),
  ],
});

export const repeats = basic.with({
  writes: { releaseAgain: [3] },
  stories: [story(1, acquire("A"), acquire("B"), release, call("releaseAgain"))],
});

export const impatient = mixed.with({
  stories: [
    // The head gives up, or is granted first, and the request behind it fits.
    ...[wait(10), abort("s"), release].map((end) =>
      story(
        2,
        acquire("A"),
        acquire("B", 2, { timeoutMs: 10, signal: "s" }),
        acquire("C"),
        end,
        wait(10),
        abort("s"),
      ),
    ),
    story(
      1,
      acquire("A"),
      acquire("B", 1, { signal: "s" }),
      acquire("C", 1, { signal: "s" }),
      abort("s"),
    ),
    story(1, abort("s"), acquire("A", 1, { signal: "s", timeoutMs: 0 })),
    story(1, acquire("A"), acquire("B", 1, { timeoutMs: 2 ** 32 }), wait(2 ** 32 - 1), wait(1)),
    // A heavy waiter gives up at any place in the queue, and several light ones fit.
    ...[4, 7, 2 ** 32 + 1].flatMap((permits) =>
      [wait(10), abort("s")].flatMap((end) =>
        [0, 1, 2, 4].map((place) => {
          const queue = [acquire("C"), acquire("D", 2), acquire("E", permits - 1), acquire("F")];
          const heavy = acquire("B", permits, { timeoutMs: 10, signal: "s" });
          return story(
            permits,
            acquire("A"),
            ...queue.toSpliced(place, 0, heavy),
            end,
            acquire("G"),
            release,
            release,
            release,
          );
        }),
      ),
    ),
  ],
});

const mutex = timelines<object>({
  ...surroundings,
  writes: {
    acquire: [5, id, patience],
    release: [4, pick],
    tryAcquire: [2, id],
    releaseAgain: [1],
  },
});

export const locks = mutex.with({
  races: ["same tick"],
  stories: [
    {
      setup: {},
      steps: [
        acquire("A"),
        acquire("B", { timeoutMs: 7 }),
        acquire("C", { timeoutMs: 10, signal: "s" }),
        wait(7),
        abort("s"),
      ],
    },
  ],
});

export const runs = mutex.with({
  writes: { acquire: [1, id], run: [7, id, patience], runTaskThatReturns: [2, [0, null, "x"]] },
  ports: { task: { throws: true } },
  stories: [
    [call("run", "A"), call("run", "B"), event.reject("task")],
    [event.throwNext("task"), call("run", "A"), call("run", "B")],
    [call("run", "A"), call("run", "B", { timeoutMs: 7 }), wait(7)],
    [call("run", "A"), call("run", "B", { timeoutMs: 7, signal: "s" }), abort("s")],
  ].map((steps) => ({ setup: {}, steps })),
});
