/** Judges `ttl-cache` by the rules in katas/caching/ttl-cache/README.md. */
import fc from "fast-check";
import { call, construct, defineSpec, system } from "kata/harness";
import type * as Stub from "../../../katas/caching/ttl-cache/stub.ts";
import { expiryCases, tieCases } from "./cases.ts";
import {
  atTheDeadline,
  crowded,
  mixed,
  oddKeys,
  overwrites,
  readBeforeExpiry,
  ties,
  type Setup,
} from "./inputs.ts";
import { NaiveCache } from "./model.ts";

const BAD_LIMITS = [0, -1, 1.5, Number.NaN, -Infinity];

defineSpec<typeof Stub>("ttl-cache", ({ TtlCache }, check) => {
  const expiring = system(
    { TtlCache },
    (it, { ttlMs, capacity }: Setup, { clock }) =>
      new it.TtlCache({ clock, ttlMs, ...(capacity && { capacity }) }),
    { ignores: ["set", "prune"] },
  );
  const likeNaive = expiring.against({ TtlCache: NaiveCache });

  check.model(
    "boundary",
    {
      claim: "an entry is live in its last ms and gone at its deadline",
      rule: 1,
      points: 15,
      runs: 70,
      cases: expiryCases({ TtlCache }),
    },
    atTheDeadline,
    likeNaive,
  );

  check.model(
    "reads-do-not-extend",
    { claim: "reading an entry does not move its deadline", rule: 2, points: 10, runs: 40 },
    readBeforeExpiry,
    likeNaive,
  );

  check.model(
    "overwrite-resets",
    {
      claim: "after a key is set again, only its new deadline counts",
      rule: 3,
      points: 10,
      runs: 60,
    },
    overwrites,
    likeNaive,
  );

  check.model(
    "evicts-soonest-to-expire",
    {
      claim: "a new key in a full cache evicts the live entry that would expire first",
      rule: 4,
      points: 18,
      runs: 40,
      cases: tieCases({ TtlCache }),
      once: [crowded],
    },
    fc.oneof(
      mixed.only("set", "has").with({ setup: { capacity: [2, 1, 3, 4] }, gapsMs: [0, 0, 0, 1, 2] }),
      ties,
    ),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "the cache behaves like a plain list of entries with deadlines",
      rule: [1, 2, 3, 4],
      points: 35,
      runs: 40,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "backward-clock",
    {
      claim: "a clock that steps back revives nothing and changes no TTL",
      rule: 5,
      points: 3,
      runs: 40,
      polish: true,
    },
    mixed.with({ gapsMs: [0, 1, 4, 10, -1, -8] }),
    likeNaive,
  );

  check.model(
    "odd-keys",
    { claim: "keys compare as in a Map", rule: 6, points: 3, runs: 25, polish: true },
    oddKeys,
    likeNaive,
  );

  const clock = { now: () => 0 };
  check.refuses(
    "bad-input",
    {
      claim: "a bad TTL or capacity is a RangeError and changes nothing",
      rule: 7,
      points: 3,
      polish: true,
    },
    {
      given: () => {
        const cache = new TtlCache({ clock, ttlMs: 100, capacity: 1 });
        cache.set("a", 1);
        return cache;
      },
      unchanged: (cache) => ({ a: cache.get("a"), ttl: cache.ttl("a"), size: cache.size }),
      RangeError: ["a", "b"].flatMap((key) => BAD_LIMITS.map((ms) => call("set", key, 2, ms))),
    },
    {
      given: () => ({ TtlCache }),
      RangeError: BAD_LIMITS.flatMap((bad) => [
        construct("TtlCache", { clock, ttlMs: bad }),
        construct("TtlCache", { clock, ttlMs: 100, capacity: bad }),
      ]),
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "options are read once, and caches share nothing",
      rule: 7,
      points: 3,
      runs: 12,
      polish: true,
    },
    mixed,
    expiring,
  );
});
