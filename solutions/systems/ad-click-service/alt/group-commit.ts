/** @design Requests share their appends, and one stage saves IDs and counts in one atomic write. */
import type { Change, Db, Infra } from "kata/kit";
import type { Click, Service } from "../../../../katas/systems/ad-click-service/stub.ts";

const MINUTE_MS = 60_000;
const MAX_LATE_MS = 24 * 60 * MINUTE_MS;
const COLLECT_MS = 50;
const CLICKS_PER_RECORD = 150;
const IDS_PER_ROW = 700;
/** A pause after each batch makes the next one larger, and so cheaper for each click. */
const PAUSE_MS = 500;

/**
 * One stage, keyed by ad, that never looks at an offset. Requests share their appends, so a hot ad
 * makes few calls to its partition. New IDs and the counts that include them are one atomic write.
 */
export function createService(infra: Infra): Service {
  const { db, scheduler } = infra;
  const append = sharedAppends(infra);
  return {
    async click(click) {
      const ageMs = scheduler.now() - click.atMs;
      if (ageMs > MAX_LATE_MS || ageMs < -MINUTE_MS) return false;
      await append(click);
      return true;
    },

    async counts({ adId, fromMinute, minutes }) {
      const after = minuteKey(fromMinute - 1);
      const rows = await db.range(`ad:${adId}`, { after, limit: minutes });
      const counts = new Map(rows.map(({ key, value }) => [key, Number(value)]));
      return Array.from(
        { length: minutes },
        (_, at) => counts.get(minuteKey(fromMinute + at)) ?? 0,
      );
    },

    async total({ adId }) {
      return Number((await db.get(`ad:${adId}`, "total")) ?? 0);
    },

    async onRecords({ records }) {
      const clicks = records.flatMap(({ body }) => JSON.parse(body) as Click[]);
      await Promise.all(groupBy(clicks, ({ adId }) => adId).map((own) => countAd(db, own)));
      await new Promise<void>((wake) => scheduler.after(PAUSE_MS, wake));
    },
  };
}

/** Collects an ad's clicks for a moment. None is answered before their record is in the log. */
function sharedAppends({ log, scheduler }: Infra): (click: Click) => Promise<unknown> {
  const open = new Map<string, { clicks: Click[]; appended: Promise<unknown> }>();
  return (click) => {
    const { adId } = click;
    const group = open.get(adId);
    if (group !== undefined && group.clicks.length < CLICKS_PER_RECORD) {
      group.clicks.push(click);
      return group.appended;
    }
    const clicks = [click];
    const appended = new Promise<void>((wake) => scheduler.after(COLLECT_MS, wake)).then(() => {
      if (open.get(adId)?.clicks === clicks) open.delete(adId);
      return log.append(adId, JSON.stringify(clicks));
    });
    open.set(adId, { clicks, appended });
    return appended;
  };
}

/** An ad's seconds take turns, because they all change its total. */
async function countAd(db: Db, clicks: Click[]): Promise<void> {
  for (const group of groupBy(clicks, ({ atMs }) => Math.floor(atMs / 1_000)))
    await countSecond(db, group);
}

/** Counts clicks that share their ad and their second. That second's IDs fill numbered rows. */
async function countSecond(db: Db, clicks: Click[]): Promise<void> {
  const { adId, atMs } = clicks[0]!;
  const partition = `ad:${adId}`;
  const idsKey = (page: number): string => `ids:${Math.floor(atMs / 1_000)}:${page}`;
  // The total is read first and expected last, which guards every read in between.
  const total = (await db.get(partition, "total")) ?? null;
  const known: string[] = [];
  for (let page = 0; known.length === page * IDS_PER_ROW; page += 1)
    known.push(...((await db.get(partition, idsKey(page)))?.split(" ") ?? []));
  const ids = [...new Set([...known, ...clicks.map(({ clickId }) => clickId)])];
  const added = ids.length - known.length;
  if (added === 0) return;

  const minute = minuteKey(Math.floor(atMs / MINUTE_MS));
  const changes: Change[] = [
    { key: "total", value: String(Number(total) + added), expect: total },
    { key: minute, value: String(Number((await db.get(partition, minute)) ?? 0) + added) },
  ];
  for (
    let page = Math.floor(known.length / IDS_PER_ROW);
    page * IDS_PER_ROW < ids.length;
    page += 1
  ) {
    const value = ids.slice(page * IDS_PER_ROW, (page + 1) * IDS_PER_ROW).join(" ");
    changes.push({ key: idsKey(page), value });
  }
  if (!(await db.write(partition, changes)))
    throw new Error(`another batch has changed ${partition}`);
}

function groupBy<Key>(clicks: Click[], keyOf: (click: Click) => Key): Click[][] {
  const groups = new Map<Key, Click[]>();
  for (const click of clicks) {
    const key = keyOf(click);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(click);
  }
  return [...groups.values()];
}

/** Padded, because rows are sorted as text. */
function minuteKey(minute: number): string {
  return `minute:${String(minute).padStart(10, "0")}`;
}
