/** Timelines for `cache-aside`: one with everything, and one for each rule with its stories. */
import { arg, call, type Domain, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { CacheAsideOptions } from "../../../katas/caching/cache-aside/stub.ts";

export type Setup = Omit<CacheAsideOptions<unknown>, "clock" | "load">;

const key = arg.key(["a", "b"]);
const duration = arg.optional(arg.integer(0, 1e12, [50, 200]));
/** Besides a new value each time, loads find these. */
const finds = (...usual: unknown[]): Domain => arg.optional(arg.oneOf(usual, [0, "", false]));

export const mixed = timelines<Setup>({
  setup: { ttlMs: arg.integer(1, 1e12, [100]), staleMs: duration, negativeTtlMs: duration },
  writes: { get: [6, key], invalidate: [2, key] },
  reads: { peek: [1, key] },
  ports: { load: { results: finds(null, undefined), throws: true } },
  waitsMs: [100, 50, 99, 49, 1],
  historySteps: 600,
});

const [get, peek, invalidate] = [call("get", "a"), call("peek", "a"), call("invalidate", "a")];
const endsOf = (pick: number): [Step, Step, Step] => [
  event.resolve("load", pick),
  event.reject("load", pick),
  event.resolve("load", pick, undefined),
];
const [loaded, failed, missing] = endsOf(0);
const { wait, sameTick, onNextAnswer } = event;
const stale = [get, loaded, wait(100)];
const crowd = (size: number): Step[] => Array.from({ length: size }, () => [sameTick, get]).flat();
const story = (more: Partial<Setup>, ...steps: Step[]): Script<Setup, Step> => ({
  setup: { ttlMs: 100, ...more },
  steps,
});
const GRACE = { staleMs: 50 };

/** Loads that find a value, and no more options than the TTL. */
const basic = mixed.only("get", "peek").with({
  setup: { staleMs: [0], negativeTtlMs: [0] },
  ports: { load: { results: finds(null), rejects: false } },
});
const failing = { ports: { load: { throws: true } } };

export const expiries = basic.with({ setup: { ttlMs: [100] }, waitsMs: [100] });

export const stampedes = basic.with({
  races: ["same tick"],
  stories: [
    // The hot key has just expired.
    story({}, ...stale, ...crowd(300), loaded),
    // The load takes longer than the TTL.
    story({}, get, wait(1_000), get, loaded),
  ],
});

export const failures = basic.with({
  ...failing,
  races: ["on answer"],
  stories: [story({}, get, onNextAnswer, get, failed)],
});

export const refreshes = basic.with({
  ...failing,
  setup: { staleMs: [50, 200] },
  stories: [
    story(GRACE, ...stale, ...crowd(3), get, loaded, get),
    story(GRACE, ...stale, get, failed, get, wait(50), peek),
    story(GRACE, ...stale, event.throwNext("load"), get, get),
    // The value runs out during its refresh.
    ...[loaded, failed].map((end) => story(GRACE, ...stale, get, wait(49), get, wait(1), get, end)),
    story(
      GRACE,
      ...stale,
      ...Array.from({ length: 40 }, () => [get, failed]).flat(),
      get,
      loaded,
      get,
    ),
  ],
});

export const absences = basic.with({
  setup: { staleMs: duration, negativeTtlMs: duration },
  ports: { load: { results: finds(undefined), rejects: false } },
  stories: [
    ...[30, 200, 2 ** 32].map((negativeTtlMs) =>
      story({ ...GRACE, negativeTtlMs }, get, missing, wait(negativeTtlMs - 1), get, wait(1), get),
    ),
    // The key was deleted at the origin, while an older entry is still cached.
    story(GRACE, call("get", "b"), loaded, ...stale, get, missing, peek, get),
  ],
});

export const invalidations = basic.with({
  writes: { invalidate: [3, key] },
  stories: [
    // The writer reads its own write while an old load is running, which comes in last.
    story({}, get, invalidate, get, event.resolve("load", 1), loaded, get),
    // The old load ends, either way, while its successor is still running.
    ...[loaded, failed].map((end) => story({}, get, invalidate, get, end, get, loaded, peek)),
    // The same race with a background refresh.
    story(GRACE, ...stale, get, invalidate, peek, loaded, get),
    // A disowned load or refresh and its successor end in either order, and in every way.
    ...[[], stale].flatMap((before) =>
      [0, 1].flatMap((pick) =>
        endsOf(pick).flatMap((first) =>
          endsOf(0).map((second) =>
            story(
              { ...GRACE, negativeTtlMs: 30 },
              ...before,
              get,
              invalidate,
              get,
              first,
              get,
              second,
              get,
            ),
          ),
        ),
      ),
    ),
  ],
});

/** A slow load, then a look on both sides of each deadline. */
export const DEADLINES = [100, 1, 2 ** 32].flatMap((ttlMs) => {
  const expiry = [get, wait(10), loaded, wait(ttlMs - 1), get, wait(1), get];
  return [
    story({ ttlMs }, ...expiry, peek),
    ...[50, 2 ** 32].map((staleMs) =>
      story({ ttlMs, staleMs }, ...expiry, wait(staleMs - 1), peek, wait(1), peek),
    ),
  ];
});

export const hostile = basic.with({
  hostileKeys: true,
  stories: ["__proto__", "constructor", "a:b", "a/b", "a.b"].map((it) =>
    story({}, call("get", it), loaded, invalidate, call("get", it)),
  ),
});
