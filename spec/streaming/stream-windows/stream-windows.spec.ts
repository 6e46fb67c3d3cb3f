/** Judges `stream-windows` by the rules in katas/streaming/stream-windows/README.md. */
import {
  arg,
  awkward,
  call,
  callAt,
  construct,
  defineSpec,
  equal,
  scripts,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/streaming/stream-windows/stub.ts";
import { backlogCases } from "./cases.ts";
import { NaiveWindower, startsAround } from "./model.ts";

const DAY_MS = 86_400_000;
const key = arg.key(["a", "b"]);

/** The time of a step is its arrival. Event times and watermarks trail it. */
const mixed = scripts<Stub.WindowerOptions>({
  setup: {
    sizeMs: arg.wide(arg.oneOf([10, 4, 1], [DAY_MS, 2 ** 32 + 1]), awkward.count(1, 50)),
    slideMs: arg.optional(arg.wide([5, 3, 1], awkward.count(1, 12))),
    latenessMs: arg.optional(arg.integer(0, 2 ** 42, [5, 1, 20])),
  },
  where: ({ sizeMs, slideMs = sizeMs }) => slideMs <= sizeMs && sizeMs <= 100 * slideMs,
  writes: {
    add: [6, key, arg.instant([0, -1, -5, -10, -12, -25])],
    advance: [3, arg.instant([0, -1, -5, -15])],
  },
  reads: { dropped: 1 },
  gapsMs: [0, 1, 5, 10, 4],
  historySteps: 600,
  maxSize: 300,
});
/** 300 keys in one window, and one key in 300 windows, which all fire at once. */
const backlogs = [(i: number) => [`k${i}`, 0], (i: number) => ["a", 10 * i]].map((eventOf) => ({
  setup: { sizeMs: 10 },
  steps: [
    ...Array.from({ length: 300 }, (_, i) => callAt(3_000, "add", ...eventOf(i))),
    callAt(3_000, "advance", 3_000),
  ],
}));
/** Events and watermarks at and just before the edges of windows, with up to 100 windows for each event. */
const boundaries = [49, 103, 2 ** 32 + 1].flatMap((slideMs) =>
  [1, 2, ...(slideMs === 49 ? [100] : [])].map((windows) => ({
    setup: { sizeMs: windows * slideMs, slideMs, latenessMs: slideMs },
    steps: [0, slideMs - 1, slideMs, 2 * slideMs, 200 * slideMs].flatMap((time) => [
      callAt(time, "add", "a", time),
      callAt(time, "advance", time),
      callAt(time, "add", "a", 0),
    ]),
  })),
);

const tumbling = mixed.with({ setup: { sizeMs: [10], slideMs: [10] } });

/** Sorts the keys within each window, and leaves the order of windows as it is. */
function tidy(results: readonly Stub.WindowResult[]): Stub.WindowResult[] {
  let group = 0;
  return results
    .map((result, i) => ({ result, group: result.end === results[i - 1]?.end ? group : ++group }))
    .sort((a, b) => a.group - b.group || (a.result.key < b.result.key ? -1 : 1))
    .map(({ result: { key, start, end, count, revision } }) => ({
      key,
      start,
      end,
      count,
      revision,
    }));
}

defineSpec<typeof Stub>("stream-windows", ({ Windower }, check) => {
  const windower = system({ Windower }, (it, setup: Stub.WindowerOptions) => {
    const made = new it.Windower({ ...setup });
    return withSteps(made, {
      add: (key: string, time: number) => tidy(made.add(key, time)),
      advance: (watermark: number) => tidy(made.advance(watermark)),
    });
  });
  const likeNaive = windower.against({ Windower: NaiveWindower });

  check.model(
    "fires-on-watermark",
    {
      claim: "a window is reported once, when the watermark reaches its end",
      rule: [1, 2, 3],
      points: 20,
      runs: 40,
      cases: backlogCases({ Windower }),
    },
    tumbling.only("add", "advance").with({
      setup: { latenessMs: [0] },
      stories: backlogs,
      writes: { add: [6, key, arg.instant([0, -1, -5])], advance: [3, arg.instant([-5, -15])] },
    }),
    likeNaive,
  );

  check.model(
    "late-events",
    {
      claim:
        "a late event corrects its window during the allowed lateness, and is dropped after it",
      rule: [2, 4, 5],
      points: 20,
    },
    tumbling.with({ setup: { latenessMs: [5, 0, 1, 20] } }),
    likeNaive,
  );

  check.model(
    "sliding-windows",
    {
      claim: "each window that contains an event decides for itself whether the event is late",
      rule: [1, 4, 5],
      points: 15,
      runs: 40,
    },
    mixed.with({ setup: { sizeMs: [10], slideMs: [5, 3] }, stories: boundaries }),
    likeNaive,
  );

  check.referee(
    "equals-batch",
    {
      claim: "if nothing is too late, every result equals a count of the events so far",
      rule: [1, 4],
      points: 10,
      runs: 40,
    },
    mixed.only("add", "advance").with({ setup: { latenessMs: [2 ** 42] } }),
    windower.refereedBy((setup) => {
      const events: (readonly unknown[])[] = [];
      return ({ method, args }, results: Stub.WindowResult[]) => {
        if (method === "add") events.push(args);
        for (const { key, start, end, count } of results) {
          const inside = events.filter(
            ([other, time]) => other === key && startsAround(Number(time), setup).includes(start),
          );
          equal(count, inside.length, `the count of "${key}" in [${start}, ${end})`);
        }
      };
    }),
  );

  check.model(
    "matches-model",
    {
      claim: "the results equal a recount of all events that came in time",
      rule: [1, 2, 3, 4, 5],
      points: 25,
      runs: 60,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "odd-input",
    {
      claim: "any string is a key, and times may be negative",
      rule: [7, 8],
      points: 4,
      runs: 20,
      polish: true,
    },
    mixed.with({
      hostileKeys: true,
      stories: [0, 9].flatMap((latenessMs) =>
        [-1, -10, -11].map((time) => ({
          setup: { sizeMs: 10, latenessMs },
          steps: [
            callAt(0, "add", "a", time),
            ...[-10, 0, 1, 10].map((mark) => callAt(0, "advance", mark)),
          ],
        })),
      ),
    }),
    likeNaive,
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad option, time or watermark is a RangeError and changes nothing",
      rule: 7,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ Windower }),
      RangeError: [
        ...[0, 1.5, Number.NaN].map((sizeMs) => ({ sizeMs })),
        { sizeMs: 1.5, slideMs: 1 },
        ...[0, 1.5, 11].map((slideMs) => ({ sizeMs: 10, slideMs })),
        ...[-1, 0.5].map((latenessMs) => ({ sizeMs: 10, latenessMs })),
      ].map((options) => construct("Windower", options)),
    },
    {
      given: () => new Windower({ sizeMs: 10 }),
      // Neither call has an effect, unless the refused one was counted or moved the watermark.
      unchanged: (made) => [made.add("b", 25), made.advance(10), made.dropped],
      RangeError: [0.5, 99.5, Number.NaN].flatMap((time) => [
        call("add", "a", time),
        call("advance", time),
      ]),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a windower", rule: 8, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    windower,
  );
});
