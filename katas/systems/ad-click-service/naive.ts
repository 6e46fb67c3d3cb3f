import type { Infra } from "kata/kit";
import type { Click, Service } from "./stub.ts";

const MINUTE_MS = 60_000;
const MAX_LATE_MS = 24 * 60 * MINUTE_MS;

/** Clicks wait in the log. An ad's counts and the IDs of its clicks share a partition of the table. */
export function createService({ db, log, scheduler }: Infra): Service {
  async function count({ clickId, adId, atMs }: Click): Promise<void> {
    const partition = `ad:${adId}`;
    const minute = minuteKey(Math.floor(atMs / MINUTE_MS));
    const [inMinute, total] = await Promise.all([
      db.get(partition, minute),
      db.get(partition, "total"),
    ]);
    // If the ID is already there, this write changes nothing.
    await db.write(partition, [
      { key: `id:${clickId}`, value: "", expect: null },
      { key: minute, value: String(Number(inMinute ?? 0) + 1) },
      { key: "total", value: String(Number(total ?? 0) + 1) },
    ]);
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

/** Padded, because rows are sorted as text. */
function minuteKey(minute: number): string {
  return `minute:${String(minute).padStart(10, "0")}`;
}
