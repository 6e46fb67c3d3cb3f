/** Judges `cache-aside` by the rules in katas/caching/cache-aside/README.md. */
import { badOptions, defineSpec } from "kata/harness";
import { asyncSystem } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/caching/cache-aside/stub.ts";
import { crowdCases, errorCases, valueCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveCache } from "./model.ts";

defineSpec<typeof Stub>("cache-aside", ({ CacheAside }, check) => {
  const cache = asyncSystem(
    { CacheAside },
    (it, setup: inputs.Setup, t) =>
      new it.CacheAside({ ...setup, clock: t.clock, load: t.port("load") }),
    { ignores: ["invalidate"] },
  );
  const likeNaive = cache.against({ CacheAside: NaiveCache });

  check.vector(
    "expiry-boundary",
    {
      claim: "a value is fresh, then stale, then gone, counted from the end of its load",
      rule: 1,
      points: 10,
    },
    inputs.DEADLINES,
    likeNaive.play,
  );

  check.timeline(
    "single-flight",
    { claim: "gets that miss the same key share one load", rule: 2, points: 18, runs: 15 },
    inputs.stampedes,
    likeNaive,
  );

  check.timeline(
    "errors-do-not-stick",
    {
      claim: "a failed load rejects those who wait for it, and nobody else",
      rule: 4,
      points: 10,
      cases: errorCases({ CacheAside }),
      runs: 15,
    },
    inputs.failures,
    likeNaive,
  );

  check.timeline(
    "stale-while-refresh",
    {
      claim: "a stale value is served at once, while one load refreshes it",
      rule: [2, 3],
      points: 15,
      runs: 15,
    },
    inputs.refreshes,
    likeNaive,
  );

  check.timeline(
    "negative-caching",
    {
      claim: '"does not exist" is cached for exactly negativeTtlMs',
      rule: 5,
      points: 10,
      cases: valueCases({ CacheAside }),
      runs: 15,
    },
    inputs.absences,
    likeNaive,
  );

  check.timeline(
    "invalidate-is-a-barrier",
    {
      claim: "a load that began before invalidate affects only those who already wait for it",
      rule: [2, 6],
      points: 20,
      runs: 15,
    },
    inputs.invalidations,
    likeNaive,
  );

  check.timeline(
    "matches-model",
    {
      claim: "the rules hold together, in any order of calls and loads",
      rule: [1, 2, 3, 4, 5, 6, 7],
      runs: 15,
      points: 10,
      cases: crowdCases({ CacheAside }),
    },
    inputs.mixed,
    likeNaive,
  );

  check.timeline(
    "hostile-keys",
    { claim: "any string is a key", rule: 8, points: 2, runs: 5, polish: true },
    inputs.hostile,
    likeNaive,
  );

  const MAX = Number.MAX_SAFE_INTEGER;
  const good = { clock: new VirtualClock(), load: async () => 1, ttlMs: 100 };
  check.throws(
    "bad-options",
    { claim: "a duration out of range is a RangeError", rule: 8, points: 3, polish: true },
    badOptions(
      "CacheAside",
      { ttlMs: [1, MAX], staleMs: [0, MAX], negativeTtlMs: [0, MAX] },
      (changes) => new CacheAside({ ...good, ...changes }),
    ),
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "options are read once, and caches share nothing",
      rule: 8,
      points: 2,
      polish: true,
      runs: 5,
    },
    inputs.expiries,
    cache,
  );
});
