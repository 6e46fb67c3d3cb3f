/** @design Nothing is ever invalidated: every copy of a link, shared or local, expires 2.5 s after it was read from the table. */
import { hash32, type Infra } from "kata/kit";
import type { NewLink, Service } from "../../../../katas/systems/url-shortener-service/stub.ts";

const LIFETIME_MS = 2_500;
const SAVE_CLICKS_MS = 1_000;

interface Link {
  readonly requestId: string;
  readonly url: string | null;
  readonly tracked: boolean;
}

/** The deadline travels with the copy, so that the lifetimes of the two caches do not add up. */
interface Copy {
  readonly link: Link | undefined;
  readonly untilMs: number;
}

export function createService({ db, cache, scheduler, instance }: Infra): Service {
  const copies = new Map<string, Promise<Copy>>();
  const clicks = new Map<string, { total: number; saved: number; isSaving: boolean }>();

  async function readLink(code: string): Promise<Link | undefined> {
    const row = await db.get(`link:${code}`, "");
    return row === undefined ? undefined : (JSON.parse(row) as Link);
  }

  async function fetchCopy(code: string): Promise<Copy> {
    const [cached] = await cache.get([`link:${code}`]).catch(() => []);
    if (cached !== undefined) return JSON.parse(cached) as Copy;
    const untilMs = scheduler.now() + LIFETIME_MS;
    const copy = { link: await readLink(code), untilMs };
    const ttlMs = untilMs - scheduler.now();
    if (copy.link !== undefined && ttlMs > 0) {
      cache.set(`link:${code}`, JSON.stringify(copy), { ttlMs }).catch(() => {});
    }
    return copy;
  }

  async function findLink(code: string): Promise<Link | undefined> {
    const known = copies.get(code);
    if (known !== undefined) return (await known).link ?? (await readLink(code));
    const fetched = fetchCopy(code);
    const forget = (): void => void copies.delete(code);
    copies.set(code, fetched);
    fetched.then(({ link, untilMs }) => {
      scheduler.after(link === undefined ? 0 : untilMs - scheduler.now(), forget);
    }, forget);
    return (await fetched).link;
  }

  async function claim(
    code: string,
    { requestId, url, tracked = false }: NewLink,
  ): Promise<boolean> {
    const value = JSON.stringify({ requestId, url, tracked });
    if (await db.write(`link:${code}`, [{ key: "", value, expect: null }])) return true;
    return (await readLink(code))?.requestId === requestId;
  }

  async function countClick(code: string): Promise<void> {
    const count = clicks.get(code) ?? { total: 0, saved: 0, isSaving: false };
    clicks.set(code, count);
    count.total += 1;
    if (count.isSaving) return;
    count.isSaving = true;
    let earlier: number | undefined;
    while (count.saved < count.total) {
      await new Promise<void>((resume) => scheduler.after(SAVE_CLICKS_MS, resume));
      const read = (): Promise<string | undefined> => db.get(`clicks:${code}`, instance);
      earlier ??= await read().then(
        (row) => Number(row ?? 0),
        () => undefined,
      );
      if (earlier === undefined) continue;
      const { total } = count;
      const saving = db.write(`clicks:${code}`, [
        { key: instance, value: String(earlier + total) },
      ]);
      if (await saving.catch(() => false)) count.saved = total;
    }
    clicks.delete(code);
  }

  return {
    async create(link) {
      if (link.alias !== undefined) return (await claim(link.alias, link)) ? link.alias : null;
      for (let attempt = 0; ; attempt += 1) {
        const parts = [0, 1].map((seed) => hash32(`${attempt} ${link.requestId}`, seed) % 36 ** 5);
        const code = parts.map((part) => part.toString(36).padStart(5, "0")).join("");
        if (await claim(code, link)) return code;
      }
    },

    async resolve({ code }) {
      const link = await findLink(code);
      if (link === undefined || link.url === null) return null;
      if (link.tracked) void countClick(code);
      return link.url;
    },

    async remove({ code }) {
      const link = await readLink(code);
      if (link === undefined) return;
      await db.write(`link:${code}`, [{ key: "", value: JSON.stringify({ ...link, url: null }) }]);
    },

    async clicks({ code }) {
      const totals = await db.range(`clicks:${code}`, { limit: 200 });
      return totals.reduce((sum, { value }) => sum + Number(value), 0);
    },
  };
}
