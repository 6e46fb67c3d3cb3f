/** Properties of `time-series-store`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  awkward,
  call,
  defineSpec,
  holds,
  inSwarm,
  notIntegersIn,
  type Step,
  system,
  withSteps,
} from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/databases/time-series-store/stub.ts";
import { sizeCases, dropCases } from "./cases.ts";
import { MemoryDisk, NaiveSeries } from "./model.ts";

interface Setup {
  readonly blockPoints: number;
}

/** Makes a step from the latest time so far, so that queries land near the points. */
type Move = (latest: number) => Step;
const value = fc.constantFrom(1, 5, 0, -3, -7, 65, 200);
const appendAfter = (gaps: number[], values: fc.Arbitrary<number> = value) =>
  fc.tuple(fc.constantFrom(...gaps), values).map(
    ([gap, it]): Move =>
      (latest) =>
        call("append", Math.max(0, latest + gap), it),
  );
const query = (method: string) =>
  fc.tuple(fc.nat(12), fc.nat(14)).map(
    ([back, length]): Move =>
      (latest) =>
        call(method, latest - back, latest - back + length),
  );
const always = (step: Step) => fc.constant<Move>(() => step);

const append = appendAfter([1, 2, 3]);
const late = appendAfter([0, -1, -4]);
const drop = inSwarm(fc.nat(8), fc.integer({ min: -9, max: 8 })).map(
  (back): Move =>
    (latest) =>
      call("dropBefore", latest + 1 - back),
);
const countBlocks = always(call("blocksOnDisk"));
const readAll = call("range", 0, 1e13 + 1);

/**
 * Not `scripts`, whose times often pass 32 bits: a bug that belongs to `large-numbers` would fail most
 * other properties too.
 */
const scriptsOf = (...moves: fc.Arbitrary<Move>[]) =>
  fc.record({
    setup: fc.record({
      blockPoints: inSwarm<number>(fc.constantFrom(2, 1, 3, 5), fc.integer({ min: 1, max: 9 })),
    }),
    steps: fc
      .array(fc.oneof(...moves), { minLength: 1, maxLength: 40, size: "max" })
      .map((drawn) => {
        let latest = 0;
        return drawn.toReversed().map((move) => {
          const step = move(latest);
          if (step.method === "append") latest = Math.max(latest, step.args[0] as number);
          return step;
        });
      }),
  });
const mixed = scriptsOf(append, append, append, late, drop, query("range"), query("totals"));

const story = (blockPoints: number, points: number[][], ...steps: Step[]) =>
  fc.constant({
    setup: { blockPoints },
    steps: [...points.map((point): Step => call("append", ...point)), ...steps],
  });
const ramp = (length: number): number[][] => Array.from({ length }, (_, i) => [i, i % 300]);
const extremes = [
  [0, -1e10],
  [1, 1e10],
  [1e13 - 1, -1e10],
  [1e13, 1e10],
];
const jumps = [1, 63, 64, 65, 128, 8_192, 60_000, 2 ** 31, 2 ** 33];

defineSpec<typeof Stub>("time-series-store", ({ TimeSeries }, check) => {
  const series = system(
    { TimeSeries },
    (it, { blockPoints }: Setup) => {
      const disk = new MemoryDisk();
      return withSteps(new it.TimeSeries(disk, blockPoints), {
        blocksOnDisk: () => disk.blocks.size,
      });
    },
    { ignores: ["dropBefore"] },
  );
  const likeNaive = series.against(({ blockPoints }) => new NaiveSeries(blockPoints));

  check.model(
    "appends",
    {
      claim: "only later points are accepted, and they fill blocks",
      rule: [1, 2],
      points: 10,
      runs: 40,
    },
    scriptsOf(append, append, late, countBlocks),
    likeNaive,
  );

  check.model(
    "ranges",
    { claim: "range returns the points between its bounds", rule: 3, points: 15, runs: 60 },
    scriptsOf(append, append, query("range")),
    likeNaive,
  );

  check.model(
    "large-numbers",
    {
      claim: "large times, values and blocks come back exactly",
      rule: 3,
      points: 10,
      runs: 30,
      cases: sizeCases({ TimeSeries }),
      once: [
        story(4, extremes, readAll),
        story(10_000, extremes, readAll),
        story(600, ramp(900), readAll),
        // Summaries hold large numbers too.
        ...[1e10, -1e10].map((far) =>
          story(
            2,
            [0, 1, 2].map((i) => [1e13 - 2 + i, far - Math.sign(far) * (i + 1)]),
            call("totals", 0, 1e13),
            call("totals", 1e13 - 1, 1e13 + 1),
            call("dropBefore", 1e13 - 1),
            readAll,
          ),
        ),
      ],
    },
    scriptsOf(
      appendAfter(
        jumps,
        inSwarm(
          fc.constantFrom(0, ...jumps, ...jumps.map((it) => -it)),
          awkward.count(-1e10, 1e10),
        ),
      ),
      always(readAll),
    ),
    likeNaive,
  );

  check.model(
    "totals",
    {
      claim: "totals describes the points between its bounds",
      rule: 4,
      points: 15,
      runs: 60,
      once: [story(2, ramp(701), call("totals", 1, 701))],
    },
    scriptsOf(append, append, query("totals")),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "dropBefore deletes whole old blocks, and nothing else",
      rule: [1, 5],
      points: 15,
      cases: dropCases({ TimeSeries }),
    },
    scriptsOf(
      append,
      append,
      append,
      late,
      drop,
      drop,
      countBlocks,
      query("range"),
      query("totals"),
    ),
    likeNaive,
  );

  check.referee(
    "block-reads",
    { claim: "a call reads only the blocks that it needs", rule: 6, points: 15, runs: 60 },
    mixed,
    system({ TimeSeries }, (it, { blockPoints }: Setup) => {
      const disk = new MemoryDisk();
      const subject = new it.TimeSeries(disk, blockPoints);
      const metered =
        (method: keyof typeof subject) =>
        (...args: [number, number]) => {
          disk.reads = 0;
          Reflect.apply(subject[method], subject, args);
          return { reads: disk.reads };
        };
      return {
        append: metered("append"),
        range: metered("range"),
        totals: metered("totals"),
        dropBefore: metered("dropBefore"),
      };
    }).refereedBy(({ blockPoints }) => {
      const naive = new NaiveSeries(blockPoints);
      return ({ method, args }, { reads }: { reads: number }) => {
        const [from, to] = args as [number, number];
        if (method === "append") naive.append(from, to);
        if (method === "dropBefore") naive.dropBefore(from);
        const overlapping = naive.spans().filter(([first, last]) => first < to && last >= from);
        const partly = overlapping.filter(([first, last]) => first < from || last >= to);
        const limit = { range: overlapping.length, totals: partly.length }[method] ?? 0;
        holds(reads <= limit, "blocks read", `at most ${limit}`, `${reads}`);
      };
    }),
  );

  check.property(
    "compression",
    { claim: "a steady series takes at most 3 bytes a point", rule: 7, points: 14, runs: 3 },
    fc.record({ firstValue: fc.constantFrom(0, 1e9, -1e6) }),
    ({ firstValue }) => {
      const [disk, random] = [new MemoryDisk(), new SeededRandom(1)];
      const subject = new TimeSeries(disk, 120);
      for (let i = 0, time = 1.7e12, level: number = firstValue; i < 1_200; i += 1) {
        subject.append(time, level);
        time += 59_990 + random.below(21);
        level += random.below(101) - 50;
      }
      const bytes = disk.writtenBytes / 1_200;
      holds(
        bytes <= 3,
        "bytes a point, for 1,200 points a minute apart",
        "at most 3",
        bytes.toFixed(2),
      );
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a series", rule: 8, points: 2, runs: 20, polish: true },
    mixed,
    series,
  );

  check.refuses(
    "bad-input",
    { claim: "a bad number is refused", rule: 8, points: 4, polish: true },
    {
      given: () => new TimeSeries(new MemoryDisk(), 2),
      unchanged: (subject) => subject.range(-9, 2e13),
      RangeError: [
        ...notIntegersIn(0, 1e13).map((time) => call("append", time, 1)),
        ...notIntegersIn(-1e10, 1e10).map((it) => call("append", 1, it)),
      ],
    },
    {
      given: () => ({ withBlockPoints: (size: number) => new TimeSeries(new MemoryDisk(), size) }),
      RangeError: notIntegersIn(1, 10_000).map((size) => call("withBlockPoints", size)),
    },
  );
});
