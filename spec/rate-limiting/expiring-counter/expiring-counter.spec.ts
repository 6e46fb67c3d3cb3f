/** Properties of `expiring-counter`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, construct, defineSpec, equal, inSwarm, notIntegersIn, system } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/expiring-counter/stub.ts";
import { crowdCases } from "./cases.ts";
import {
  backward,
  lateStart,
  mixed,
  type Setup,
  shorterWindows,
  silences,
  wholeSlots,
} from "./inputs.ts";
import { NaiveCounter } from "./model.ts";

defineSpec<typeof Stub>("expiring-counter", ({ ExpiringCounter }, check) => {
  const hits = system(
    { ExpiringCounter },
    (it, { createdAtMs = 0, ...options }: Setup, { clock }) => {
      clock.set(createdAtMs);
      return new it.ExpiringCounter({ ...options, clock });
    },
  );
  const likeNaive = hits.against({ ExpiringCounter: NaiveCounter });

  check.model(
    "matches-model",
    {
      claim: "a hit counts until its slot leaves the window, as in a list of all hits",
      rule: [1, 2, 3],
      points: 35,
      runs: 50,
      swarmRuns: 110,
      once: [fc.constant(lateStart)],
    },
    mixed,
    likeNaive,
  );

  check.model(
    "shorter-windows",
    {
      claim: "count and total with `last` see exactly that many slots",
      rule: 4,
      points: 12,
      runs: 40,
      swarmRuns: 30,
    },
    inSwarm(shorterWindows, wholeSlots),
    likeNaive,
  );

  check.model(
    "overflow",
    {
      claim: "at most maxKeys keys are tracked, and other hits count only toward the total",
      rule: [5, 6],
      points: 22,
      runs: 50,
    },
    mixed.with({ setup: { slotMs: [10, 7], slots: [2, 3], maxKeys: [1, 2, 2, 0] } }),
    likeNaive,
  );

  check.model(
    "clock-steps-back",
    { claim: "a clock that steps back stands still", rule: 11, points: 3, runs: 30, polish: true },
    backward,
    likeNaive,
  );

  check.model(
    "any-keys",
    {
      claim: "keys are told apart, whatever their names",
      rule: 7,
      points: 2,
      runs: 30,
      polish: true,
    },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a counter", rule: 7, points: 3, runs: 15, polish: true },
    mixed.with({ setup: { slots: [2, 3] } }),
    hits,
  );

  const valid = { clock: new VirtualClock(), slotMs: 10, slots: 3, maxKeys: 2 };
  check.refuses(
    "bad-input",
    {
      claim: "a bad option or argument is a RangeError and changes nothing",
      rule: 8,
      points: 3,
      polish: true,
    },
    {
      given: () => {
        const counter = new ExpiringCounter(valid);
        counter.hit("a");
        return counter;
      },
      unchanged: (counter) => [counter.count("a"), counter.total(), counter.keys()],
      RangeError: [
        call("hit", ""),
        call("count", ""),
        ...notIntegersIn(1, 1e6).flatMap((n) => [call("hit", "a", n), call("hit", "new", n)]),
        ...notIntegersIn(1, 3).flatMap((n) => [call("count", "a", n), call("total", n)]),
        call("count", "unknown", 4),
      ],
    },
    {
      given: () => ({ ExpiringCounter }),
      RangeError: [
        ...notIntegersIn(1, 1e9).map((slotMs) => ({ ...valid, slotMs })),
        ...notIntegersIn(1, 10_000).map((slots) => ({ ...valid, slots })),
        ...notIntegersIn(0, 1e6).map((maxKeys) => ({ ...valid, maxKeys })),
      ].map((options) => construct("ExpiringCounter", options)),
    },
  );

  check.vector(
    "large-counts",
    {
      claim: "large sums, many slots and many keys are counted exactly",
      rule: [3, 5],
      points: 5,
      cases: crowdCases({ ExpiringCounter }),
    },
    [
      { slots: 1, keys: 1, hitsPerKeyAndSlot: 5_000, times: 1e6 },
      { slots: 10_000, keys: 1, hitsPerKeyAndSlot: 1, times: 1 },
      { slots: 2, keys: 2_000, hitsPerKeyAndSlot: 1, times: 1 },
    ],
    ({ slots, keys, hitsPerKeyAndSlot, times }) => {
      const clock = new VirtualClock();
      const counter = new ExpiringCounter({ clock, slotMs: 1, slots, maxKeys: 1e6 });
      for (let slot = 0; slot < slots; slot += 1) {
        clock.set(slot);
        for (let i = 0; i < keys * hitsPerKeyAndSlot; i += 1) counter.hit(`k${i % keys}`, times);
      }
      for (const left of [slots, slots - 1]) {
        const count = left * hitsPerKeyAndSlot * times;
        equal(
          [counter.count("k0"), counter.total(), counter.keys()],
          [count, keys * count, left > 0 ? keys : 0],
          `[count("k0"), total(), keys()] with ${left} of the filled slots in the window`,
        );
        clock.advance(1);
      }
    },
  );

  // Last, because an attempt that visits every elapsed slot hangs here.
  check.model(
    "long-silence",
    {
      claim: "after a silence of any length, old hits are gone at once and new ones count",
      rule: [2, 9],
      points: 15,
      runs: 50,
    },
    silences,
    likeNaive,
  );
});
