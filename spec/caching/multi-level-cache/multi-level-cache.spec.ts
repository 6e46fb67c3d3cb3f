/** Judges `multi-level-cache` by the rules in katas/caching/multi-level-cache/README.md. */
import {
  close,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  perform,
  type Call,
  type Player,
} from "kata/harness";
import type * as Stub from "../../../katas/caching/multi-level-cache/stub.ts";
import { largeCases } from "./cases.ts";
import { gaps, large, mixed, oddKeys, rewrites, unswept } from "./inputs.ts";
import { NaiveCache } from "./model.ts";

type Cache = Stub.MultiLevelCache<unknown, unknown>;
type Options = Stub.MultiLevelOptions;

const BAD_DURATIONS = [-1, -0.5, Number.NaN, Infinity];

/** Scripts share their levels, and a cache that writes to them lacks only polish. */
function copyOf(setup: Options): Options {
  return { ...setup, levels: setup.levels.map((level) => ({ ...level })) };
}

/** `averageMs` is left out, because it is compared with a tolerance. */
function play(cache: Cache, step: Call): unknown {
  if (step.method === "stats") {
    const { hits, misses } = cache.stats();
    return { hits, misses };
  }
  const result = perform(cache, step as Call<keyof Cache>);
  return step.method === "set" ? undefined : result;
}

/** For each call: its result, and which of the keys set so far are in each level afterward. */
function withPlacement(cache: Cache, { levels }: Options): Player<Call> {
  const keys = new Set<unknown>();
  return (step) => {
    const returned = play(cache, step);
    if (step.method === "set") keys.add(step.args[0]);
    const held = levels.map((_, i) => [...keys].filter((key) => cache.levelOf(key) === i + 1));
    return { returned, levels: held };
  };
}

defineSpec<typeof Stub>("multi-level-cache", ({ MultiLevelCache }, check) => {
  const likeNaive = (watch: (cache: Cache, setup: Options) => Player<Call>) => ({
    subject: (setup: Options) => watch(new MultiLevelCache(copyOf(setup)), setup),
    model: (setup: Options) => watch(new NaiveCache(setup), setup),
  });
  const answersOnly = likeNaive((cache) => (step) => play(cache, step));

  check.model(
    "matches-model",
    {
      claim: "the cache answers like one plain list per level",
      rule: [1, 2, 3, 4, 5, 6],
      points: 30,
      runs: 50,
      once: [large],
    },
    mixed,
    answersOnly,
  );

  // Mattson's stack property: the levels are one LRU list, cut into pieces.
  check.model(
    "equals-one-big-lru",
    {
      claim:
        "without deletes, the levels together hit exactly when one LRU of their total size does",
      rule: [1, 2, 3, 4],
      points: 20,
      runs: 60,
    },
    mixed.only("set", "get"),
    {
      subject: (setup) => {
        const cache = new MultiLevelCache(copyOf(setup));
        return (step) => ({ hit: play(cache, step) !== undefined });
      },
      model: ({ levels }) => {
        const capacity = levels.reduce((sum, level) => sum + level.capacity, 0);
        let recent: unknown[] = [];
        return ({ method, args: [key] }) => {
          const hit = method === "get" && recent.includes(key);
          if (hit || method === "set") recent = [...new Set([key, ...recent])].slice(0, capacity);
          return { hit };
        };
      },
    },
  );

  check.model(
    "exclusive",
    {
      claim: "set and delete leave no old copy in any level",
      rule: [1, 2, 5],
      points: 15,
      runs: 40,
    },
    rewrites,
    answersOnly,
  );

  check.model(
    "promotion-and-demotion",
    {
      claim: "a use moves a key to level 1, overflow moves one level down, and nothing else moves",
      rule: [2, 3, 4, 5],
      points: 15,
      runs: 50,
      cases: largeCases({ MultiLevelCache }),
    },
    unswept,
    likeNaive(withPlacement),
  );

  check.referee(
    "average-access-time",
    {
      claim: "a get costs every level that it looks in, and a miss the penalty too",
      rule: 7,
      points: 10,
      runs: 30,
    },
    mixed.with({ stories: gaps }),
    {
      subject: (setup) => {
        const cache = new MultiLevelCache(copyOf(setup));
        return (step) => ({ returned: play(cache, step), averageMs: cache.stats().averageMs });
      },
      referee: (setup) => {
        const model = new NaiveCache(setup);
        return (step, { returned, averageMs }) => {
          equal(returned, play(model, step), "");
          close(averageMs, model.stats().averageMs, "stats().averageMs afterward");
        };
      },
    },
  );

  check.model(
    "odd-keys",
    { claim: "keys compare as in a Map", rule: 8, points: 4, runs: 40, polish: true },
    oddKeys,
    answersOnly,
  );

  const good = { capacity: 1, latencyMs: 1 };
  const badLevels = [
    ...notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((capacity) => ({ ...good, capacity })),
    ...BAD_DURATIONS.map((latencyMs) => ({ ...good, latencyMs })),
  ];
  check.refuses(
    "bad-input",
    {
      claim: "no levels, a bad capacity or a bad duration is a RangeError",
      rule: 9,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ MultiLevelCache }),
      RangeError: [
        { levels: [], missPenaltyMs: 1 },
        ...badLevels.map((bad) => ({ levels: [bad], missPenaltyMs: 1 })),
        ...badLevels.map((bad) => ({ levels: [good, bad], missPenaltyMs: 1 })),
        ...BAD_DURATIONS.map((missPenaltyMs) => ({ levels: [good], missPenaltyMs })),
      ].map((options) => construct("MultiLevelCache", options)),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only its own calls change a cache", rule: 9, points: 3, runs: 10, polish: true },
    unswept,
    {
      exports: { MultiLevelCache },
      subject: (exports, setup) => {
        const cache = new exports.MultiLevelCache(copyOf(setup));
        return (step) => (step.method === "stats" ? cache.stats() : play(cache, step));
      },
    },
  );
});
