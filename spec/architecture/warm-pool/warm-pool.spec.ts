/** Judges `warm-pool` by the rules in katas/architecture/warm-pool/README.md. */
import fc from "fast-check";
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
  withChart,
} from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/architecture/warm-pool/stub.ts";
import { burstCases } from "./cases.ts";
import { NaivePool } from "./model.ts";

type Setup = Omit<Stub.PoolOptions, "clock"> & { createdAtMs?: number };

const setup = { coldStartMs: 500, keepAliveMs: 15_000, minInstances: 0, maxInstances: 10 };
const mixed = scripts<Setup>({
  setup: {
    coldStartMs: arg.wide([5, 0], awkward.count(0, 1e10)),
    keepAliveMs: arg.wide(arg.oneOf([10, 1, 20], [2 ** 32]), awkward.count(1, 1e10)),
    minInstances: arg.wide([0, 1, 2], awkward.count(0, 6)),
    maxInstances: arg.wide(arg.oneOf([2, 5], [0, 1_000]), awkward.count(2, 20)),
  },
  where: ({ minInstances, maxInstances }) => minInstances <= maxInstances,
  writes: { invoke: [5, arg.wide(arg.oneOf([5, 1, 30], [2 ** 32]), awkward.timeMs(1, 1e10))] },
  reads: { stats: [2] },
  gapsMs: [0, 0, 5, 1, 10, 4, 40],
  maxSize: 300,
});

defineSpec<typeof Stub>("warm-pool", ({ WarmPool }, check) => {
  const pool = system({ WarmPool }, (it, { createdAtMs = 0, ...options }: Setup, { clock }) => {
    clock.set(createdAtMs);
    return new it.WarmPool({ ...options, clock });
  });
  const likeNaive = pool.against({ WarmPool: NaivePool });

  check.vector(
    "shrinks",
    {
      claim: "after a burst, the pool shrinks to what the traffic needs",
      rule: [1, 3, 4],
      points: 30,
    },
    [
      { burst: 10, callsPerSecond: 1, minInstances: 0 },
      { burst: 10, callsPerSecond: 0, minInstances: 3 },
      { burst: 300, callsPerSecond: 30, minInstances: 0 },
    ].map((row) => ({ ...row, keepAliveMs: 15_000 })),
    ({ burst, callsPerSecond, ...changes }) =>
      withChart((plot) => {
        const clock = new VirtualClock();
        const options = { ...setup, ...changes, maxInstances: burst, clock };
        const pools = [new WarmPool({ ...options }), new NaivePool(options)];
        const ticks = Array.from({ length: 40 }, (_, second) => {
          clock.set(1_000 * second);
          const calls = second === 5 ? burst : callsPerSecond;
          const [yours, expected] = pools.map((made) => {
            for (let i = 0; i < calls; i += 1) made.invoke(100);
            return made.stats().instances;
          });
          const instances = { yours: yours!, expected: expected! };
          plot(clock.now(), "calls of 100 ms", { given: calls });
          plot(clock.now(), "instances", instances);
          return instances;
        });
        ticks.forEach(({ yours, expected }, second) =>
          equal(yours, expected, `instances at ${second} s`),
        );
      }),
  );

  check.model(
    "starts",
    {
      claim: "a call starts warm if an instance is idle, and cold if there is room",
      rule: [1, 2, 3],
      points: 30,
    },
    mixed.only("invoke").with({ setup: { minInstances: [0] } }),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "the size and the bill equal a recount of every instance's life",
      rule: [1, 2, 3, 4, 5],
      points: 32,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "late-creation",
    {
      claim: "the bill starts when the pool is created",
      rule: [4, 5],
      points: 2,
      cases: burstCases({ WarmPool }),
      runs: 1,
    },
    fc.constant({
      setup: { ...setup, minInstances: 1, createdAtMs: 1_000 },
      steps: [callAt(1_500, "stats")],
    }),
    likeNaive,
  );

  const options = { ...setup, clock: new VirtualClock() };

  check.refuses(
    "bad-input",
    { claim: "a bad number is a RangeError and changes nothing", rule: 7, points: 3, polish: true },
    {
      given: () => ({ WarmPool }),
      RangeError: [
        { coldStartMs: -1 },
        { keepAliveMs: 0 },
        { minInstances: -1 },
        { minInstances: 11 },
        { maxInstances: 1.5 },
      ].map((bad) => construct("WarmPool", { ...options, ...bad })),
    },
    {
      given: () => new WarmPool({ ...options }),
      unchanged: (made) => made.stats(),
      RangeError: [0, 1.5, Number.NaN].map((bad) => call("invoke", bad)),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a pool", rule: 7, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    pool,
  );
});
