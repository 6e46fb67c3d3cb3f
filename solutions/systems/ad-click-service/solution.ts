import type { Db, Infra, LogBatch } from "kata/kit";
import type { Click, Service } from "../../../katas/systems/ad-click-service/stub.ts";

const MINUTE_MS = 60_000;
const MAX_LATE_MS = 24 * 60 * MINUTE_MS;
const MAX_EARLY_MS = MINUTE_MS;
/** This many IDs and their offsets fit into a value of 16,384 characters. */
const IDS_PER_ROW = 300;
const PAGE_ROWS = 200;

interface LoggedClick extends Click {
  readonly offset: number;
}

/** What the first stage tells the second: one ad's clicks from one batch, without the copies. */
interface Bundle {
  readonly adId: string;
  /** The partition that the offsets belong to. */
  readonly source: number;
  readonly clicks: readonly (readonly [offset: number, minute: number])[];
}

/** Where a click is in the log. */
interface Position {
  readonly source: number;
  readonly offset: number;
}

interface Counter {
  count: number;
  /** For each partition, the offset of the last click that the count includes. */
  readonly lastOffsets: Record<number, number>;
}

/**
 * A click passes through the log twice. The first stage is keyed by click, which spreads a hot ad
 * over all partitions, and drops the copies. The second is keyed by ad, and counts. Both write once
 * for many clicks, keep nothing in memory, and can run any record again.
 */
export function createService(infra: Infra): Service {
  const { db, log, scheduler } = infra;
  return {
    async click({ clickId, adId, atMs }) {
      // Lateness is decided here, once. A consumer's clock would decide differently in a backlog.
      const ageMs = scheduler.now() - atMs;
      if (ageMs > MAX_LATE_MS || ageMs < -MAX_EARLY_MS) return false;
      await log.append(`click:${clickId}`, JSON.stringify({ clickId, adId, atMs }));
      return true;
    },

    async counts({ adId, fromMinute, minutes }) {
      const after = minuteKey(fromMinute - 1);
      const rows = await db.range(`ad:${adId}`, { after, limit: minutes });
      const counts = new Map(rows.map(({ key, value }) => [key, parseCounter(value).count]));
      return Array.from(
        { length: minutes },
        (_, at) => counts.get(minuteKey(fromMinute + at)) ?? 0,
      );
    },

    async total({ adId }) {
      return parseCounter(await db.get(`ad:${adId}`, "total")).count;
    },

    async onRecords(batch) {
      await forwardOriginals(infra, batch.partition, recordsOf<Click>("click:", batch));
      const byAd = groupBy(recordsOf<Bundle>("ad:", batch), ({ adId }) => adId);
      await Promise.all(byAd.map(([adId, bundles]) => countBundles(db, adId, bundles)));
    },
  };
}

/** The first stage. Copies share their time, so a click is only compared with those of its second. */
async function forwardOriginals(
  { db, log }: Infra,
  source: number,
  logged: LoggedClick[],
): Promise<void> {
  const bySecond = groupBy(logged, ({ atMs }) => Math.floor(atMs / 1_000));
  const originals = await Promise.all(
    bySecond.map(([second, clicks]) => dropCopies(db, `seen:${source}:${second}`, clicks)),
  );
  const inLogOrder = originals.flat().toSorted((a, b) => a.offset - b.offset);
  const appends = groupBy(inLogOrder, ({ adId }) => adId).map(([adId, own]) => {
    const clicks = own.map(({ offset, atMs }) => [offset, Math.floor(atMs / MINUTE_MS)] as const);
    return log.append(`ad:${adId}`, JSON.stringify({ adId, source, clicks } satisfies Bundle));
  });
  await Promise.all(appends);
}

/**
 * Stores the offset at which each ID first appeared. A bare "seen" would not do: after a crash,
 * a click that was stored but not yet forwarded would look like a copy of itself.
 */
async function dropCopies(
  db: Db,
  partition: string,
  clicks: LoggedClick[],
): Promise<LoggedClick[]> {
  const firstOffsets = await readFirstOffsets(db, partition);
  const added: [clickId: string, offset: number][] = [];
  for (const { clickId, offset } of clicks) {
    if (firstOffsets.has(clickId)) continue;
    firstOffsets.set(clickId, offset);
    added.push([clickId, offset]);
  }
  for (let at = 0; at < added.length; at += IDS_PER_ROW) {
    const entries = added.slice(at, at + IDS_PER_ROW);
    // The key names the offsets in the row, so a repeated write cannot replace other IDs.
    const key = `${entries[0]![1]}-${entries.at(-1)![1]}`;
    await db.write(partition, [{ key, value: JSON.stringify(entries) }]);
  }
  return clicks.filter(({ clickId, offset }) => firstOffsets.get(clickId) === offset);
}

async function readFirstOffsets(db: Db, partition: string): Promise<Map<string, number>> {
  const rows: { key: string; value: string }[] = [];
  for (;;) {
    const page = await db.range(partition, { after: rows.at(-1)?.key, limit: PAGE_ROWS });
    rows.push(...page);
    if (page.length < PAGE_ROWS) break;
  }
  return new Map(rows.flatMap(({ value }) => JSON.parse(value) as [string, number][]));
}

/** The second stage. Each row knows what it has counted, so the rows need not change together. */
async function countBundles(db: Db, adId: string, bundles: Bundle[]): Promise<void> {
  const all = bundles.flatMap(({ source, clicks }) =>
    clicks.map(([offset, minute]) => ({ source, offset, minute })),
  );
  const byMinute = groupBy(all, ({ minute }) => minuteKey(minute));
  for (const [key, clicks] of byMinute) await addOnce(db, `ad:${adId}`, key, clicks);
  await addOnce(db, `ad:${adId}`, "total", all);
}

/** A partition's clicks arrive in order, so any click up to the last offset is already counted. */
async function addOnce(db: Db, partition: string, key: string, clicks: Position[]): Promise<void> {
  const row = await db.get(partition, key);
  const counter = parseCounter(row);
  for (const { source, offset } of clicks) {
    if (offset <= (counter.lastOffsets[source] ?? -1)) continue;
    counter.lastOffsets[source] = offset;
    counter.count += 1;
  }
  const value = JSON.stringify(counter);
  if (value === row) return;
  // Parts of a batch that failed may still be running. If they interfere, this batch comes again.
  const isSaved = await db.write(partition, [{ key, value, expect: row ?? null }]);
  if (!isSaved) throw new Error(`another batch has changed ${partition}`);
}

function parseCounter(row: string | undefined): Counter {
  return row === undefined ? { count: 0, lastOffsets: {} } : (JSON.parse(row) as Counter);
}

/** Padded, because rows are sorted as text. */
function minuteKey(minute: number): string {
  return String(minute).padStart(10, "0");
}

/** Both stages share one log. The start of a record's key says which stage it is for. */
function recordsOf<Body>(prefix: string, { records }: LogBatch): (Body & { offset: number })[] {
  return records
    .filter(({ key }) => key.startsWith(prefix))
    .map(({ offset, body }) => ({ offset, ...(JSON.parse(body) as Body) }));
}

function groupBy<Item, Key>(items: Item[], keyOf: (item: Item) => Key): [Key, Item[]][] {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(item);
  }
  return [...groups];
}
