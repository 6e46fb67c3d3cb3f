/** Catalogs with corrupt and missing files, and naive answers about them. */
import fc from "fast-check";
import type {
  Backup,
  Catalog,
  RestorePlan,
} from "../../../katas/operations/disaster-recovery/stub.ts";

const file = fc.record({
  gapMs: fc.integer({ min: 1, max: 3 }),
  state: fc.constantFrom("ok", "ok", "ok", "ok", "corrupt", "missing"),
  parentDistance: fc.constantFrom(0, 0, 1, 1, 2),
  position: fc.nat(9),
});

/** Files that follow one another in time, listed in any order. */
function files<T>(
  maxLength: number,
  build: (index: number, fromMs: number, toMs: number, parentDistance: number) => T,
): fc.Arbitrary<T[]> {
  return fc.array(file, { maxLength }).map((rows) => {
    let timeMs = 0;
    return rows
      .map((row, i) => ({
        ...row,
        built: build(i, timeMs, (timeMs += row.gapMs), row.parentDistance),
      }))
      .filter(({ state }) => state !== "missing")
      .sort((a, b) => a.position - b.position)
      .map(({ built, state }) => (state === "corrupt" ? { ...built, isCorrupt: true } : built));
  });
}

export const catalogs = (maxLogs: number): fc.Arbitrary<Catalog> =>
  fc.record({
    backups: files(6, (i, atMs, _, distance) => ({
      id: `b${i}`,
      atMs,
      ...(distance > 0 && distance <= i && { parent: `b${i - distance}` }),
    })),
    logs: files(maxLogs, (i, fromMs, toMs) => ({ id: `log${i}`, fromMs, toMs })),
  });

/** Crossing branches of incremental backups, with IDs that look like numbers. */
export const forests: fc.Arbitrary<Catalog> = fc
  .array(fc.tuple(fc.nat(4), fc.integer({ min: 0, max: 5 })), { minLength: 8, maxLength: 14 })
  .map((rows) => ({
    backups: rows.map(([distance, luck], atMs) => ({
      id: String(20 - atMs),
      atMs,
      isCorrupt: luck === 5,
      ...(distance > 0 &&
        atMs > 0 && { parent: luck === 4 ? "gone" : String(20 - Math.max(0, atMs - distance)) }),
    })),
    logs: [],
  }));

/** The same history on another time scale. */
export function rescaled({ backups, logs }: Catalog, scale: (ms: number) => number): Catalog {
  return {
    backups: backups.map((it) => ({ ...it, atMs: scale(it.atMs) })),
    logs: logs.map((it) => ({ ...it, fromMs: scale(it.fromMs), toMs: scale(it.toMs) })),
  };
}

function lineage(catalog: Catalog, id?: string): Backup[] {
  const backup = catalog.backups.find((it) => it.id === id);
  return backup ? [...lineage(catalog, backup.parent), backup] : [];
}

/** Tries every backup, replays one millisecond at a time, and takes the plan that gets furthest. */
export function naivePlan(catalog: Catalog, targetMs: number): RestorePlan | undefined {
  const plans = catalog.backups
    .toSorted((a, b) => b.atMs - a.atMs)
    .flatMap(({ id, atMs }) => {
      const chain = lineage(catalog, id);
      if (atMs > targetMs || chain[0]!.parent || chain.some((it) => it.isCorrupt)) return [];
      const ids = new Set(chain.map((it) => it.id));
      let reachesMs = atMs;
      for (; reachesMs < targetMs; reachesMs += 1) {
        const log = catalog.logs.find((it) => it.fromMs <= reachesMs && reachesMs < it.toMs);
        if (!log || log.isCorrupt) break;
        ids.add(log.id);
      }
      return { ids: [...ids], reachesMs };
    });
  return plans.sort((a, b) => b.reachesMs - a.reachesMs)[0];
}

export function naiveObsolete(catalog: Catalog, oldestMs: number): string[] {
  const { backups, logs } = catalog;
  const baseMs = naivePlan({ backups, logs: [] }, oldestMs)?.reachesMs ?? -Infinity;
  const kept = [
    ...backups.flatMap(({ id, atMs }) => (atMs < baseMs ? [] : lineage(catalog, id))),
    ...logs.filter(({ toMs }) => toMs > baseMs),
  ];
  return [...backups, ...logs]
    .filter((it) => !kept.includes(it))
    .map(({ id }) => id)
    .sort();
}
