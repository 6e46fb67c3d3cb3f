/** Judges `write-around-cache` by the rules in katas/caching/write-around-cache/README.md. */
import { defineSpec } from "kata/harness";
import { timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/caching/write-around-cache/stub.ts";
import type { Setup } from "../store-backed/cache.ts";
import { capacityCases } from "../store-backed/cases.ts";
import { storeBackedFamily } from "../store-backed/family.ts";
import { capacity, inTurn, key, value } from "../store-backed/in-turn.ts";
import { NaiveCache } from "../store-backed/naive-cache.ts";
import { racing } from "../store-backed/race.ts";
import { races } from "../store-backed/races.ts";
import { SETS } from "../store-backed/stories.ts";
import { onlyReadsFill } from "./referees.ts";

class NaiveWriteAround extends NaiveCache {
  async set(...entry: [string, unknown]): Promise<void> {
    await this.store.write(...entry);
    this.values.delete(entry[0]);
  }
}

const calls = timelines<Setup>({
  setup: { capacity },
  writes: { get: [6, key], set: [3, key, value] },
  faults: { failNextRead: [1, key], failNextWrite: [1, key] },
});

defineSpec<typeof Stub>("write-around-cache", ({ WriteAroundCache }, check) => {
  const cache = inTurn(WriteAroundCache, { failureMayEvict: true });
  const race = racing(WriteAroundCache);
  const family = storeBackedFamily(check, {
    Subject: WriteAroundCache,
    Naive: NaiveWriteAround,
    cache,
    calls,
  });

  check.timeline(
    "matches-model",
    {
      claim: "one call at a time, gets fill an LRU cache and a set removes its key",
      rule: [1, 3, 7],
      points: 15,
      runs: 15,
      cases: capacityCases(WriteAroundCache),
    },
    calls,
    cache.against({ Cache: NaiveWriteAround }),
  );

  check.timeline(
    "writes-do-not-fill",
    { claim: "only a read puts a value into the cache", rule: 3, points: 10, runs: 20 },
    races.with({ stories: SETS }),
    race.refereedBy(onlyReadsFill),
  );

  family.check.storeOrder(
    "store-order",
    {
      claim: "each key's writes reach the store one at a time, in order, and wait for nothing else",
      rule: [3, 4],
      points: 15,
      runs: 25,
    },
    { get: ["read", "write"], set: ["write"] },
  );

  family.check.sharedReads("shared-reads", { rule: [1, 2], points: 10, runs: 25 });
  family.check.noStaleFill("no-stale-fill", { rule: [6, 7], points: 20, runs: 30 });
  family.check.neverOlder("never-older", { rule: 5, points: 23, runs: 30 });
  family.check.hostileKeys("hostile-keys", { rule: 8, points: 2 });
  family.check.badInput("bad-input", { rule: 8, points: 3 }, "WriteAroundCache");
  family.check.rudeCaller("rude-caller", { rule: 8, points: 2, runs: 6 });
});
