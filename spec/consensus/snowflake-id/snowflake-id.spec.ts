/** Properties of `snowflake-id`. Rule numbers refer to its README.md. */
import {
  arg,
  callAt,
  construct,
  defineSpec,
  equal,
  fail,
  holds,
  notIntegersIn,
} from "kata/harness";
import { call, scripts, stringify, system, type TimedCall, upTo, verbatim } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/consensus/snowflake-id/stub.ts";
import { naive } from "./model.ts";

type Setup = Omit<Stub.SnowflakeOptions, "clock">;

const LAST_MS = 2 ** 41 - 1;
const usual: Setup = { machine: 1, epochMs: 0, maxBackwardMs: 5 };
const nextAt = (...times: number[]): TimedCall[] => times.map((ms) => callAt(ms, "next"));
const story = (...steps: TimedCall[]) => ({ setup: usual, steps });

const steady = scripts<Setup>({
  setup: {
    machine: arg.integer(0, 1_023, [1, 682]),
    epochMs: arg.integer(0, 1e13, [0, 1_288_834_974_657]),
    maxBackwardMs: arg.integer(0, 1_000, [5, 0]),
  },
  writes: { next: [1] },
  gapsMs: [0, 0, 1, 2, 1_000],
  historySteps: 400,
  maxSize: 4_000,
  stories: [story(...nextAt(0, 0, 2 ** 31, 2 ** 40, LAST_MS, LAST_MS))],
});
const unsteady = steady.with({
  gapsMs: [0, 1, 6, 7, -1, -5, -6],
  stories: [
    story(...nextAt(10, 10, 5, 4, 10, 11)),
    story(...nextAt(10, 7, 4, 4, 9)),
    { setup: { ...usual, maxBackwardMs: 1_000 }, steps: nextAt(2_000, 1_000, 999, 2_000) },
    ...[3e9, 2 ** 32, LAST_MS - 1].map((backMs) =>
      story(...nextAt(backMs + 1, 1, backMs, backMs + 1)),
    ),
  ],
});
const bursts = [
  story(callAt(10, "take", 4_096), ...nextAt(10, 10, 9, 4, 11, 11)),
  story(callAt(10, "take", 4_000), callAt(8, "take", 96), ...nextAt(8, 10, 11)),
  story(callAt(0, "take", 3_000), callAt(1, "take", 4_096), ...nextAt(1, 2)),
  story(callAt(10, "take", 4_095), callAt(4, "take", 3), ...nextAt(10, 10, 11)),
  story(callAt(LAST_MS - 1, "take", 4_097), callAt(LAST_MS, "take", 4_096), ...nextAt(LAST_MS)),
  // A sequence that overflows runs into the machine's bits, and a caller may retry many times.
  ...[
    { machine: 0, epochMs: 1_288_834_974_657, maxBackwardMs: 0 },
    { machine: 1_023, epochMs: 1e13, maxBackwardMs: 1_000 },
  ].map((setup) => ({ setup, steps: [callAt(10, "take", 4_400), ...nextAt(10, 9, 11, 11)] })),
];

/** An ID at each bit of the time, with every lower bit set or only the last: a float would round some. */
const decodings = Array.from({ length: 41 }, (_, bit) => 2 ** bit).flatMap((ms) => [
  [(BigInt(ms) << 22n) + 1n, 7, 7 + ms, 0, 1] as const,
  [(BigInt(2 * ms) << 22n) - 1n, 7, 7 + 2 * ms - 1, 1_023, 4_095] as const,
]);

/** Spells an ID out, because nobody can read one. */
function formatId(id: unknown): string {
  if (typeof id !== "bigint") return `${stringify(id)}, which is no bigint`;
  return `${id}n (ms ${id >> 22n}, machine ${(id >> 12n) & 1_023n}, sequence ${id & 4_095n})`;
}

defineSpec<typeof Stub>("snowflake-id", (subject, check) => {
  const { Snowflake, ClockBackwardsError, SequenceExhaustedError, decode } = subject;
  const errors = Object.entries({ ClockBackwardsError, SequenceExhaustedError });
  /** What `next` returns, or the text for one of the two errors that are answers. */
  const outcomeOf = (ids: { next(): bigint }): bigint | string => {
    try {
      return ids.next();
    } catch (error) {
      const [name] =
        [...errors, ...Object.entries(naive)].find(([, it]) => error instanceof it) ?? [];
      if (name === undefined) throw error;
      return `throws ${name}`;
    }
  };
  const generator = system({ Snowflake }, (it, setup: Setup, { clock }) => {
    const ids = new it.Snowflake({ ...setup, clock: { now: () => setup.epochMs + clock.now() } });
    const take = (count: number): unknown => {
      const last = Array.from({ length: count }, () => outcomeOf(ids)).at(-1);
      const threw = typeof last === "string" && last.startsWith("throws");
      return verbatim(threw ? last : formatId(last));
    };
    return { next: () => take(1), take };
  });
  const likeNaive = generator.against(naive);

  check.model(
    "matches-model",
    {
      claim: "an ID is its millisecond, machine and sequence",
      rule: [1, 2],
      points: 25,
      runs: 30,
      swarmRuns: 40,
      cases: {
        "machine 1 makes 4,000 IDs in each of 35 milliseconds": () => {
          const clock = new VirtualClock();
          const ids = new Snowflake({ ...usual, clock });
          for (const i of upTo(140_000)) {
            clock.set(Math.floor(i / 4_000));
            const [id, expected] = [
              ids.next(),
              BigInt(clock.now() * 2 ** 22 + 2 ** 12 + (i % 4_000)),
            ];
            if (id !== expected) fail(`call ${i + 1} of next()`, formatId(expected), formatId(id));
          }
        },
        "the clock ticks after every few readings, even during a call": () => {
          for (const readingsPerMs of [1, 2, 3, 5, 7]) {
            let readings = 0;
            const clock = { now: () => Math.floor((readings += 1) / readingsPerMs) };
            const ids = new Snowflake({ ...usual, clock });
            let last = -1n;
            for (let i = 1; i <= 20; i += 1) {
              const id = ids.next();
              const ms = id >> 22n;
              const expected = ms === last >> 22n ? last + 1n : (ms << 22n) + (1n << 12n);
              equal(
                formatId(id),
                formatId(expected),
                `call ${i} of next(), at ${readingsPerMs} readings per ms`,
              );
              last = id;
            }
          }
        },
      },
    },
    steady,
    likeNaive,
  );

  check.referee(
    "never-repeats",
    { claim: "each ID is larger than the last, whatever the clock does", rule: [3, 4], points: 20 },
    unsteady,
    generator.refereedBy(() => {
      let last = -1n;
      return (_step, { text }: { text: string }) => {
        if (text.startsWith("throws")) return;
        const id = BigInt(/^(\d+)n/.exec(text)?.[1] ?? -1);
        holds(id > last, "", last < 0n ? "an ID" : `more than ${formatId(last)}`, text);
        last = id;
      };
    }),
  );

  check.model(
    "backward-clock",
    {
      claim: "a small step back is ridden out, and a large one refused",
      rule: [3, 4],
      points: 20,
      cases: {
        "the clock shows 100 when the generator is created, and 10 at its first ID": () => {
          const clock = new VirtualClock(100);
          const ids = new Snowflake({ ...usual, clock });
          clock.set(10);
          equal(formatId(ids.next()), formatId((10n << 22n) + (1n << 12n)), "next()");
        },
      },
    },
    unsteady,
    likeNaive,
  );

  check.model(
    "exhaustion",
    { claim: "a millisecond has exactly 4,096 IDs", rule: 5, points: 15, runs: 1 },
    steady.with({ stories: bursts }),
    likeNaive,
  );

  check.vector(
    "decode",
    { claim: "decode recovers all three parts", rule: 6, points: 12 },
    [
      // The example in Discord's API reference: worker 1 and process 0 make machine 32.
      [175_928_847_299_117_063n, 1_420_070_400_000, 1_462_015_105_796, 32, 7],
      [0n, 0, 0, 0, 0],
      [4_194_303n, 5, 5, 1_023, 4_095],
      [4_194_303n, 1_000, 1_000, 1_023, 4_095],
      [2n ** 63n - 1n, 1e13, 1e13 + LAST_MS, 1_023, 4_095],
      ...decodings,
    ] as const,
    ([id, epochMs, timestamp, machine, sequence]) =>
      equal(decode(id, epochMs), { timestamp, machine, sequence }, `decode(${id}n, ${epochMs})`),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a generator", rule: 7, points: 4, polish: true },
    steady.withoutSweep(),
    generator,
  );

  const valid = { ...usual, clock: new VirtualClock() };
  check.refuses(
    "bad-input",
    { claim: "a number out of range is a RangeError", rule: 7, points: 4, polish: true },
    {
      given: () => ({ Snowflake }),
      RangeError: [
        ...notIntegersIn(0, 1_023).map((machine) => ({ ...valid, machine })),
        ...notIntegersIn(0, 1e13).map((epochMs) => ({ ...valid, epochMs })),
        ...notIntegersIn(0, 1_000).map((maxBackwardMs) => ({ ...valid, maxBackwardMs })),
      ].map((options) => construct("Snowflake", options)),
    },
    {
      given: () => ({
        nextAtMsSinceEpoch: (ms: number) =>
          new Snowflake({ ...usual, epochMs: 100, clock: new VirtualClock(100 + ms) }).next(),
      }),
      RangeError: [-1, LAST_MS + 1].map((ms) => call("nextAtMsSinceEpoch", ms)),
    },
    {
      given: () => {
        const clock = new VirtualClock();
        const ids = new Snowflake({ ...usual, clock });
        return {
          nextAt(ms: number): bigint {
            clock.set(ms);
            return ids.next();
          },
        };
      },
      unchanged: (ids) => ids.nextAt(10) >> 22n,
      RangeError: [call("nextAt", LAST_MS + 1)],
    },
  );
});
