/** Judges `write-back-cache` by the rules in katas/caching/write-back-cache/README.md. */
import { defineSpec } from "kata/harness";
import { asyncSystem, timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/caching/write-back-cache/stub.ts";
import type { Setup } from "../store-backed/cache.ts";
import { capacityCases, readCases } from "../store-backed/cases.ts";
import { storeBackedFamily } from "../store-backed/family.ts";
import { capacity, inTurn, key, value } from "../store-backed/in-turn.ts";
import { races as plainRaces } from "../store-backed/races.ts";
import { neverOlder, sharesReads } from "../store-backed/read-referees.ts";
import { STAMPEDES } from "../store-backed/stories.ts";
import { oneWritePerKey, sizeIsRight } from "../store-backed/write-referees.ts";
import { flushCases } from "./cases.ts";
import { NaiveWriteBack } from "./model.ts";
import { WriteBackRace } from "./race.ts";
import * as referees from "./referees.ts";
import * as stories from "./stories.ts";

const calls = timelines<Setup>({
  setup: { capacity },
  writes: { set: [6, key, value], get: [4, key], flush: [2] },
  faults: { failNextRead: [1, key], failNextWrite: [1, key] },
  depth: 3,
  historySteps: 400,
  stories: [stories.CLEANED_LATE],
});
const races = plainRaces.with({ writes: { flush: [2] } });
/** No rule says whether a call that is made on the answer to a failed write may still share it. */
const flushes = races.with({ races: ["same tick"], stories: stories.FLUSHES });

defineSpec<typeof Stub>("write-back-cache", ({ WriteBackCache }, check) => {
  const cache = inTurn(WriteBackCache, { getters: ["size", "dirty"] });
  const race = asyncSystem(
    { WriteBackCache },
    (it, setup: Setup, t) => new WriteBackRace(it.WriteBackCache, setup, t),
  );
  const neverOlderThanAccepted = neverOlder(referees.acceptedOf);
  const family = storeBackedFamily(check, {
    Subject: WriteBackCache,
    Naive: NaiveWriteBack,
    cache,
    calls,
  });

  check.timeline(
    "matches-model",
    {
      claim:
        "one call at a time, it evicts clean entries first and writes only to flush or make room",
      rule: [1, 2, 4, 5, 6, 7],
      points: 15,
      runs: 10,
      cases: capacityCases(WriteBackCache),
    },
    calls,
    cache.against({ Cache: NaiveWriteBack }),
  );

  check.timeline(
    "immediate-sets",
    {
      claim: "a set that needs no write takes effect inside the call",
      rule: 1,
      points: 5,
      runs: 12,
    },
    races.with({ stories: stories.SETS_DURING_WRITES }),
    race.refereedBy(referees.setsAreImmediate),
  );

  check.timeline(
    "set-during-flush",
    {
      claim: "an entry is dirty until a write of its latest value has resolved",
      rule: 4,
      points: 13,
      runs: 15,
    },
    races.with({ stories: stories.SETS_DURING_WRITES }),
    race.refereedBy(referees.countsDirty),
  );

  check.timeline(
    "store-never-regresses",
    {
      claim: "each key has one write at a time, and only of a value that the store still needs",
      rule: 5,
      points: 10,
      runs: 15,
    },
    races.with({ stories: stories.OVERLAPPING_WRITES }),
    race.refereedBy(oneWritePerKey, referees.writesOnlyWhatIsNeeded),
  );

  check.timeline(
    "flush-stores-all",
    {
      claim:
        "a flush settles only when every entry that was dirty at its call is stored or has failed",
      rule: 6,
      points: 15,
      runs: 20,
      cases: flushCases({ WriteBackCache }),
    },
    flushes,
    race.refereedBy(referees.flushStoresAll, referees.rejectsOnlyForWrites),
  );

  check.timeline(
    "nothing-lost",
    {
      claim: "the latest value of a key is always in the cache or in the store",
      rule: [2, 3],
      points: 20,
      runs: 30,
    },
    races.with({ stories: stories.LOST_WRITES }),
    race.refereedBy(referees.nothingLost, sizeIsRight),
  );

  check.timeline(
    "never-older",
    {
      claim: "a get never returns a value older than one that was already acknowledged or seen",
      rule: 8,
      points: 10,
      runs: 15,
    },
    races.with({ stories: stories.STALE_ANSWERS }),
    race.refereedBy(neverOlderThanAccepted),
  );

  check.timeline(
    "shared-reads",
    {
      claim: "gets that miss share one read, and its failure does not stick",
      rule: 7,
      points: 5,
      runs: 15,
      cases: readCases(WriteBackCache),
    },
    races.with({ stories: STAMPEDES }),
    race.refereedBy(sharesReads(referees.hasRoom), neverOlderThanAccepted),
  );

  family.check.hostileKeys("hostile-keys", { rule: 9, points: 2 });
  family.check.badInput("bad-input", { rule: 9, points: 3 }, "WriteBackCache", (it) => it.flush());
  family.check.rudeCaller("rude-caller", { rule: 9, points: 2, runs: 4 });
});
