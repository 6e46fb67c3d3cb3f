/** Judges `surge-pricing` by the rules in katas/geo/surge-pricing/README.md. */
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
import type * as Stub from "../../../katas/geo/surge-pricing/stub.ts";
import { targetCases } from "./cases.ts";
import { NaiveEngine } from "./model.ts";

type Setup = Omit<Stub.SurgeOptions, "clock">;

const MINUTE_MS = 60_000;
const PLAIN: Setup = { maxTenths: 30, stepTenths: 2, quoteTtlMs: 2 * MINUTE_MS };
const person = arg.key();
const cell = arg.oneOf(["soho", "soho", "soho", "kew"], [""]);
const mixed = scripts<Setup>({
  setup: {
    maxTenths: arg.wide(arg.oneOf([30, 17], [10]), awkward.count(10, 1_000)),
    stepTenths: arg.wide([4, 1, 20], awkward.count(1, 1_000)),
    quoteTtlMs: arg.integer(1, 1e12, [100, 10]),
  },
  writes: {
    quote: [8, person, cell, arg.integer(0, 1e10, [45, 100, 7])],
    update: [4],
    driverAt: [4, person, ["soho", "soho", "kew", null]],
    redeem: [2, person],
  },
  reads: { multiplierTenths: [3, cell] },
  gapsMs: [0, 0, 0, 1, 9, 10],
  maxSteps: 50,
  maxSize: 300,
  // 600 riders and 400 drivers in one cell make a price of 1.5×.
  stories: [
    {
      setup: { ...PLAIN, stepTenths: 20 },
      steps: [
        ...Array.from({ length: 600 }, (_, i) => callAt(0, "quote", `r${i}`, "soho", 100)),
        ...Array.from({ length: 400 }, (_, i) => callAt(0, "driverAt", `d${i}`, "soho")),
        callAt(0, "update"),
        callAt(0, "multiplierTenths", "soho"),
        callAt(0, "redeem", "r0"),
      ],
    },
  ],
});

/** A crowd stays for 20 minutes. Each tenth on the price draws one more driver, a minute later. */
function playConcert(
  Engine: typeof Stub.SurgeEngine | typeof NaiveEngine,
  crowd: number,
): { riders: number; drivers: number; tenths: number }[] {
  let nowMs = 0;
  const surge = new Engine({ ...PLAIN, clock: { now: () => nowMs } });
  return Array.from({ length: 36 }, (_, minute) => {
    nowMs = minute * MINUTE_MS;
    const riders = minute >= 3 && minute < 23 ? crowd : 0;
    const drivers = surge.multiplierTenths("arena") - 4;
    for (let i = 0; i < 30; i += 1) surge.driverAt(`d${i}`, i < drivers ? "arena" : null);
    for (let i = 0; i < riders; i += 1) surge.quote(`r${i}`, "arena", 100);
    surge.update();
    return { riders, drivers, tenths: surge.multiplierTenths("arena") };
  });
}

defineSpec<typeof Stub>("surge-pricing", ({ SurgeEngine }, check) => {
  const engine = system(
    { SurgeEngine },
    (it, setup: Setup, { clock }) => new it.SurgeEngine({ ...setup, clock }),
    { ignores: ["driverAt", "update"] },
  );
  const likeNaive = engine.against({ SurgeEngine: NaiveEngine });

  check.vector(
    "damped",
    {
      claim: "as drivers follow the price, it climbs in steps, levels off and comes back down",
      rule: [3, 4, 5],
      points: 35,
      cases: targetCases({ SurgeEngine }),
    },
    [{ crowd: 24 }, { crowd: 100 }].map((row) => ({ ...row, ...PLAIN })),
    ({ crowd }) =>
      withChart((plot) => {
        const expected = playConcert(NaiveEngine, crowd);
        const yours = playConcert(SurgeEngine, crowd);
        yours.forEach(({ riders, drivers, tenths }, minute) => {
          plot(minute * MINUTE_MS, "riders who ask for a quote", { given: riders });
          plot(minute * MINUTE_MS, "multiplier in tenths", {
            yours: tenths,
            expected: expected[minute]!.tenths,
          });
          plot(minute * MINUTE_MS, "drivers", { yours: drivers });
        });
        yours.forEach(({ tenths }, minute) =>
          equal(tenths, expected[minute]!.tenths, `the multiplier at minute ${minute}`),
        );
      }),
  );

  check.model(
    "price-lock",
    {
      claim: "a quote is exact, and can be redeemed once at that fare until it expires",
      rule: [1, 2],
      points: 25,
      runs: 150,
    },
    mixed.only("quote", "update", "redeem"),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "prices agree with a recount of each cell's riders and drivers",
      rule: [1, 2, 3, 4, 5],
      points: 30,
    },
    mixed,
    likeNaive,
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad option or fare is a RangeError and changes nothing",
      rule: 7,
      points: 5,
      polish: true,
    },
    {
      given: () => ({ SurgeEngine }),
      RangeError: [{ maxTenths: 9 }, { stepTenths: 0 }, { stepTenths: 1.5 }, { quoteTtlMs: 0 }].map(
        (bad) => construct("SurgeEngine", { ...PLAIN, clock: { now: () => 0 }, ...bad }),
      ),
    },
    {
      given: () => new SurgeEngine({ ...PLAIN, clock: { now: () => 0 } }),
      unchanged: (made) => made.redeem("a"),
      RangeError: [-1, 0.5, Number.NaN].map((fare) => call("quote", "a", "soho", fare)),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change an engine", rule: 8, points: 5, runs: 15, polish: true },
    mixed.withoutSweep(),
    engine,
  );
});
