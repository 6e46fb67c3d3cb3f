/** The properties that the caches in front of a store have in common. Each spec gives them its IDs, rules and points. */
import type { Check, PropertyMeta } from "kata/harness";
import { badCapacities, badValues } from "./bad-input.ts";
import type { Cache, CacheClass } from "./cache.ts";
import { readCases, writeCases } from "./cases.ts";
import type { inTurn } from "./in-turn.ts";
import { racing } from "./race.ts";
import { races } from "./races.ts";
import { neverOlder, sharesReads } from "./read-referees.ts";
import { HOSTILE_KEYS, STALE_ANSWERS, STALE_FILLS, STAMPEDES, WRITE_ORDER } from "./stories.ts";
import {
  noStaleFill,
  oneWritePerKey,
  sizeIsRight,
  waitsOnlyFor,
  writesInOrder,
} from "./write-referees.ts";

type Declare = (id: string, meta: PropertyMeta) => void;

interface Member<C extends Cache> {
  readonly Subject: CacheClass<C>;
  readonly Naive: CacheClass;
  /** The subject and its scripts, for calls that never overlap. */
  readonly cache: ReturnType<typeof inTurn>;
  readonly calls: typeof races;
}

interface Family<C extends Cache> {
  /**
   * Under this name, because kata finds a spec's properties by searching for `check.…("id"`.
   * The first four are for a cache whose sets wait for the store.
   */
  readonly check: {
    storeOrder(id: string, meta: PropertyMeta, waits: Parameters<typeof waitsOnlyFor>[0]): void;
    sharedReads: Declare;
    noStaleFill: Declare;
    neverOlder: Declare;
    hostileKeys: Declare;
    badInput(id: string, meta: PropertyMeta, name: string, flush?: (it: C) => Promise<void>): void;
    rudeCaller: Declare;
  };
}

export function storeBackedFamily<C extends Cache>(
  check: Check,
  { Subject, Naive, cache, calls }: Member<C>,
): Family<C> {
  const race = racing(Subject);
  return {
    check: {
      storeOrder: (id, meta, waits) =>
        check.timeline(
          id,
          { cases: writeCases(Subject), ...meta },
          races.with({ stories: WRITE_ORDER }),
          race.refereedBy(oneWritePerKey, writesInOrder, waitsOnlyFor(waits)),
        ),
      sharedReads: (id, meta) =>
        check.timeline(
          id,
          {
            claim: "gets that miss share one read, and its failure does not stick",
            cases: readCases(Subject),
            ...meta,
          },
          races.with({ stories: STAMPEDES }),
          race.refereedBy(sharesReads(), neverOlder()),
        ),
      noStaleFill: (id, meta) =>
        check.timeline(
          id,
          { claim: "once a set has resolved, no older value is ever cached", ...meta },
          races.with({ stories: STALE_FILLS }),
          race.refereedBy(noStaleFill, sizeIsRight),
        ),
      neverOlder: (id, meta) =>
        check.timeline(
          id,
          {
            claim:
              "a get never returns a value older than one that was already acknowledged or seen",
            ...meta,
          },
          races.with({ stories: STALE_ANSWERS }),
          race.refereedBy(neverOlder()),
        ),
      hostileKeys: (id, meta) =>
        check.timeline(
          id,
          { claim: "any string is a key", runs: 3, polish: true, ...meta },
          calls.with({ hostileKeys: true, stories: HOSTILE_KEYS }),
          cache.against({ Cache: Naive }),
        ),
      badInput: (id, meta, name, flush) =>
        check.rejects(
          id,
          {
            claim: "a bad capacity or an undefined value is refused and changes nothing",
            polish: true,
            ...meta,
          },
          badCapacities(name, Subject),
          badValues(Subject, flush),
        ),
      rudeCaller: (id, meta) =>
        check.rudeCaller(
          id,
          { claim: "options are read once, and caches share nothing", polish: true, ...meta },
          calls.with({ setup: { capacity: [1] }, maxSteps: 15 }),
          cache,
        ),
    },
  };
}
