/** Judges `write-through-cache` by the rules in katas/caching/write-through-cache/README.md. */
import { defineSpec } from "kata/harness";
import { timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/caching/write-through-cache/stub.ts";
import type { Setup } from "../store-backed/cache.ts";
import { capacityCases } from "../store-backed/cases.ts";
import { storeBackedFamily } from "../store-backed/family.ts";
import { capacity, inTurn, key, value } from "../store-backed/in-turn.ts";
import { NaiveCache } from "../store-backed/naive-cache.ts";
import { racing } from "../store-backed/race.ts";
import { races } from "../store-backed/races.ts";
import { SETS } from "../store-backed/stories.ts";
import { storeFirst } from "./referees.ts";

class NaiveWriteThrough extends NaiveCache {
  async set(...entry: [string, unknown]): Promise<void> {
    await this.store.write(...entry);
    this.use(...entry);
  }
}

const calls = timelines<Setup>({
  setup: { capacity },
  writes: { set: [4, key, value], get: [4, key] },
  faults: { failNextRead: [1, key], failNextWrite: [1, key] },
  depth: 3,
  historySteps: 400,
});

defineSpec<typeof Stub>("write-through-cache", ({ WriteThroughCache }, check) => {
  const cache = inTurn(WriteThroughCache);
  const race = racing(WriteThroughCache);
  const family = storeBackedFamily(check, {
    Subject: WriteThroughCache,
    Naive: NaiveWriteThrough,
    cache,
    calls,
  });

  check.timeline(
    "matches-model",
    {
      claim: "one call at a time, it is an LRU cache that writes every set to the store",
      rule: [1, 3, 7],
      points: 15,
      runs: 10,
      cases: capacityCases(WriteThroughCache),
    },
    calls,
    cache.against({ Cache: NaiveWriteThrough }),
  );

  check.timeline(
    "store-first",
    {
      claim: "a set changes the cache only once its write has succeeded",
      rule: 3,
      points: 10,
      runs: 10,
    },
    races.with({ stories: SETS }),
    race.refereedBy(storeFirst),
  );

  family.check.storeOrder(
    "store-order",
    {
      claim: "each key's writes reach the store one at a time, in order, and hold up no other key",
      rule: [3, 4],
      points: 15,
      runs: 15,
    },
    { get: ["read", "write"], set: ["read", "write"] },
  );

  family.check.sharedReads("shared-reads", { rule: [1, 2], points: 10, runs: 15 });
  family.check.noStaleFill("no-stale-fill", { rule: [6, 7], points: 20, runs: 15 });
  family.check.neverOlder("never-older", { rule: 5, points: 23, runs: 25 });
  family.check.hostileKeys("hostile-keys", { rule: 8, points: 2 });
  family.check.badInput("bad-input", { rule: 8, points: 3 }, "WriteThroughCache");
  family.check.rudeCaller("rude-caller", { rule: 8, points: 2, runs: 4 });
});
