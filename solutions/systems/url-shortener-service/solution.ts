import { hash32, type Infra } from "kata/kit";
import type { NewLink, Service } from "../../../katas/systems/url-shortener-service/stub.ts";

/** Well under the 3 s for which a removed link may linger. */
const LOCAL_TTL_MS = 1_500;
const SHARED_TTL_MS = 300_000;
const LEASE_TTL_MS = 5_000;
const RETRY_MS = 200;
const SAVE_CLICKS_MS = 1_000;

/** A removed link keeps its row, so that its code is never given out again. */
interface Link {
  readonly requestId: string;
  readonly url: string | null;
  readonly tracked: boolean;
}

/** A link is read through three layers: this instance's memory, the shared cache, the table. */
export function createService(infra: Infra): Service {
  const { db, cache, queue } = infra;
  const findLink = withLocalCache(infra, (code) => readThroughCache(infra, code));
  const countClick = clickCounter(infra);

  /** Whether the code now belongs to this request. The conditional write is the only lock. */
  async function claim(
    code: string,
    { requestId, url, tracked = false }: NewLink,
  ): Promise<boolean> {
    const value = JSON.stringify({ requestId, url, tracked });
    if (await db.write(`link:${code}`, [{ key: "", value, expect: null }])) return true;
    return (await readLink(infra, code))?.requestId === requestId;
  }

  return {
    async create(link) {
      if (link.alias !== undefined) return (await claim(link.alias, link)) ? link.alias : null;
      // A retry computes the same codes in the same order, and so finds the row that it wrote.
      for (let attempt = 0; ; attempt += 1) {
        const code = codeFor(link.requestId, attempt);
        if (await claim(code, link)) return code;
      }
    },

    async resolve({ code }) {
      const link = await findLink(code);
      if (link === undefined || link.url === null) return null;
      if (link.tracked) countClick(code);
      return link.url;
    },

    async remove({ code }) {
      const link = await readLink(infra, code);
      if (link === undefined) return;
      await db.write(`link:${code}`, [{ key: "", value: JSON.stringify({ ...link, url: null }) }]);
      // If the cache does not answer, the queue keeps trying.
      await cache.delete(`link:${code}`).catch(() => queue.send(code));
    },

    async clicks({ code }) {
      const totals = await db.range(`clicks:${code}`, { limit: 200 });
      return totals.reduce((sum, { value }) => sum + Number(value), 0);
    },

    onMessage: (code) => cache.delete(`link:${code}`),
  };
}

/** One 32-bit hash would be half full at 2 billion links. Eight characters have room for 2.8 trillion. */
function codeFor(requestId: string, attempt: number): string {
  const half = (seed: number): string =>
    hash32(requestId, seed).toString(36).padStart(4, "0").slice(-4);
  return half(2 * attempt) + half(2 * attempt + 1);
}

async function readLink({ db }: Infra, code: string): Promise<Link | undefined> {
  const row = await db.get(`link:${code}`, "");
  return row === undefined ? undefined : (JSON.parse(row) as Link);
}

/**
 * A miss leaves a lease in the cache before it reads the table, and fills only if the lease is still
 * there. A removal in between deletes the lease, so the old link cannot come back.
 */
async function readThroughCache(infra: Infra, code: string): Promise<Link | undefined> {
  const { cache, random } = infra;
  const key = `link:${code}`;
  const lease = `lease ${random.next()}`;
  try {
    const [cached] = await cache.get([key]);
    if (cached?.startsWith("{") === true) return JSON.parse(cached) as Link;
    await cache.set(key, lease, { ttlMs: LEASE_TTL_MS });
  } catch {
    return await readLink(infra, code);
  }
  const link = await readLink(infra, code);
  if (link === undefined) return undefined;
  cache.set(key, JSON.stringify(link), { ttlMs: SHARED_TTL_MS, expect: lease }).catch(() => {});
  return link;
}

/** Keeps each read for a moment, from when it starts: a crowd of misses then shares one. */
function withLocalCache(
  { scheduler }: Infra,
  read: (code: string) => Promise<Link | undefined>,
): (code: string) => Promise<Link | undefined> {
  const reads = new Map<string, Promise<Link | undefined>>();
  return async (code) => {
    const shared = reads.get(code);
    // That read may have started before the link was created, so its "not found" proves nothing.
    if (shared !== undefined) return (await shared.catch(() => undefined)) ?? (await read(code));
    const own = read(code);
    reads.set(code, own);
    scheduler.after(LOCAL_TTL_MS, () => reads.delete(code));
    return await own;
  };
}

/** Each instance saves its own running total, so a save that is repeated counts nothing twice. */
function clickCounter({ db, scheduler, instance }: Infra): (code: string) => void {
  const unsaved = new Map<string, number>();
  const sleep = (ms: number): Promise<void> => new Promise((wake) => scheduler.after(ms, wake));
  const untilDone = <T>(call: () => Promise<T>): Promise<T> =>
    call().catch(() => sleep(RETRY_MS).then(() => untilDone(call)));

  /** Runs for as long as clicks keep coming. An idle link then takes no memory. */
  async function keepSaving(code: string): Promise<void> {
    const partition = `clicks:${code}`;
    let total = Number((await untilDone(() => db.get(partition, instance))) ?? 0);
    while (unsaved.get(code) !== 0) {
      total += unsaved.get(code)!;
      unsaved.set(code, 0);
      const row = { key: instance, value: String(total) };
      await untilDone(() => db.write(partition, [row]));
      await sleep(SAVE_CLICKS_MS);
    }
    unsaved.delete(code);
  }

  return (code) => {
    const count = unsaved.get(code);
    unsaved.set(code, (count ?? 0) + 1);
    if (count === undefined) void keepSaving(code);
  };
}
