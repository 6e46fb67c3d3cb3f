/** Judges `write-around-cache` by the rules in katas/caching/write-around-cache/README.md. */
import { defineSpec } from "kata/harness";
import { timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/caching/write-around-cache/stub.ts";
import { badCapacities, badValues } from "../store-backed/bad-input.ts";
import type { Setup } from "../store-backed/cache.ts";
import { capacity, inTurn, key, value } from "../store-backed/in-turn.ts";
import { NaiveCache } from "../store-backed/naive-cache.ts";
import { racing } from "../store-backed/race.ts";
import { races } from "../store-backed/races.ts";
import { neverOlder, sharesReads } from "../store-backed/read-referees.ts";
import {
  HOSTILE_KEYS,
  SETS,
  STALE_ANSWERS,
  STALE_FILLS,
  STAMPEDES,
  WRITE_ORDER,
} from "../store-backed/stories.ts";
import {
  noStaleFill,
  oneWritePerKey,
  sizeIsRight,
  waitsOnlyFor,
  writesInOrder,
} from "../store-backed/write-referees.ts";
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

  check.timeline(
    "matches-model",
    {
      claim: "one call at a time, gets fill an LRU cache and a set removes its key",
      rule: [1, 3, 7],
      points: 15,
      runs: 15,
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

  check.timeline(
    "store-order",
    {
      claim: "each key's writes reach the store one at a time, in order, and wait for nothing else",
      rule: [3, 4],
      points: 15,
      runs: 25,
    },
    races.with({ stories: WRITE_ORDER }),
    race.refereedBy(
      oneWritePerKey,
      writesInOrder,
      waitsOnlyFor({ get: ["read", "write"], set: ["write"] }),
    ),
  );

  check.timeline(
    "shared-reads",
    {
      claim: "gets that miss share one read, and its failure does not stick",
      rule: [1, 2],
      points: 10,
      runs: 25,
    },
    races.with({ stories: STAMPEDES }),
    race.refereedBy(sharesReads(), neverOlder()),
  );

  check.timeline(
    "no-stale-fill",
    {
      claim: "once a set has resolved, no older value is ever cached",
      rule: [6, 7],
      points: 20,
      runs: 30,
    },
    races.with({ stories: STALE_FILLS }),
    race.refereedBy(noStaleFill, sizeIsRight),
  );

  check.timeline(
    "never-older",
    {
      claim: "a get never returns a value older than one that was already acknowledged or seen",
      rule: 5,
      points: 23,
      runs: 30,
    },
    races.with({ stories: STALE_ANSWERS }),
    race.refereedBy(neverOlder()),
  );

  check.timeline(
    "hostile-keys",
    { claim: "any string is a key", rule: 8, points: 2, runs: 3, polish: true },
    calls.with({ hostileKeys: true, stories: HOSTILE_KEYS }),
    cache.against({ Cache: NaiveWriteAround }),
  );

  check.rejects(
    "bad-input",
    {
      claim: "a bad capacity or an undefined value is refused and changes nothing",
      rule: 8,
      points: 3,
      polish: true,
    },
    badCapacities("WriteAroundCache", WriteAroundCache),
    badValues(WriteAroundCache),
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "options are read once, and caches share nothing",
      rule: 8,
      points: 2,
      polish: true,
      runs: 6,
    },
    calls.with({ setup: { capacity: [1] }, maxSteps: 15 }),
    cache,
  );
});
