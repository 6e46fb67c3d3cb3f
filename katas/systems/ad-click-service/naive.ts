import type { Change, Infra } from "kata/kit";
import type { Click, Service } from "./stub.ts";

const MINUTE_MS = 60_000;
const MAX_LATE_MS = 24 * 60 * MINUTE_MS;
/** This many IDs fit into a value of 16,384 characters. */
const IDS_PER_ROW = 700;

/** Clicks wait in the log. An ad's counts and the IDs of its clicks share a partition of the table. */
export function createService({ db, log, scheduler }: Infra): Service {
  /** A copy has the same time as its original, so IDs are filed by second, in numbered rows. */
  async function readIds(partition: string, second: number): Promise<string[]> {
    const ids: string[] = [];
    for (let page = 0; ids.length === page * IDS_PER_ROW; page += 1)
      ids.push(...((await db.get(partition, `ids:${second}:${page}`))?.split(" ") ?? []));
    return ids;
  }

  async function count({ clickId, adId, atMs }: Click): Promise<void> {
    const partition = `ad:${adId}`;
    const second = Math.floor(atMs / 1_000);
    const minute = minuteKey(Math.floor(atMs / MINUTE_MS));
    // The total is read first and expected in the write, which guards every read in between.
    const total = (await db.get(partition, "total")) ?? null;
    const known = await readIds(partition, second);
    if (known.includes(clickId)) return;
    const inMinute = await db.get(partition, minute);
    const isSaved = await db.write(partition, [
      ...idRows(second, [...known, clickId]),
      { key: minute, value: String(Number(inMinute ?? 0) + 1) },
      { key: "total", value: String(Number(total ?? 0) + 1), expect: total },
    ]);
    if (!isSaved) throw new Error(`another write has changed ${partition}`);
  }

  return {
    async click(click) {
      const ageMs = scheduler.now() - click.atMs;
      if (ageMs > MAX_LATE_MS || ageMs < -MINUTE_MS) return false;
      await log.append(click.adId, JSON.stringify(click));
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
      for (const { body } of records) await count(JSON.parse(body) as Click);
    },
  };
}

function idRows(second: number, ids: string[]): Change[] {
  return Array.from({ length: Math.ceil(ids.length / IDS_PER_ROW) }, (_, page) => ({
    key: `ids:${second}:${page}`,
    value: ids.slice(page * IDS_PER_ROW, (page + 1) * IDS_PER_ROW).join(" "),
  }));
}

/** Padded, because rows are sorted as text. */
function minuteKey(minute: number): string {
  return `minute:${String(minute).padStart(10, "0")}`;
}
