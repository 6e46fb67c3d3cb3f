/** @design No queue: instances lease batches from the table, and buffer positions in memory. */
import type { Infra } from "kata/kit";
import type { Release, Service, Studio } from "../../../../katas/systems/netflix-service/stub.ts";

const YEAR_MS = 365 * 24 * 3_600_000;
const ON_AIR_TTL_MS = 1_000;
/** As many as an instance encodes at a time. */
const BATCH_SEGMENTS = 4;
/** Longer than the slowest batch. If it ends too early, work is repeated and nothing breaks. */
const LEASE_MS = 4_000;
const POLL_MS = 500;
const MIN_SAVE_DELAY_MS = 4_000;
const RETRY_MS = 200;

/** A version that is being encoded. */
interface Work {
  readonly release: Release;
  /** For each batch that is left, by its first segment: when its lease ends. */
  readonly leases: Record<string, number>;
}

/** By user and title. */
type Positions = Record<string, readonly [sequence: number, seconds: number]>;

/** No queue and no shared cache: instances lease work from the table, and buffer positions in memory. */
export function createService(infra: Studio): Service {
  const { db, blobs, scheduler } = infra;
  const hold = positionBuffer(infra);
  const readBlob = shareReads(infra, 0, (path) => blobs.get(path));
  const readOnAir = shareReads(infra, ON_AIR_TTL_MS, (title) =>
    db.range(`title:${title}`, { limit: 1, reverse: true, replica: true }),
  );

  async function poll(): Promise<void> {
    const hasWorked = await workOnce(infra).catch(() => false);
    scheduler.after(hasWorked ? 0 : POLL_MS, () => void poll());
  }

  void poll();
  return {
    async publish(release) {
      const firsts = indexesOf(release).filter((index) => index % BATCH_SEGMENTS === 0);
      const work: Work = { release, leases: Object.fromEntries(firsts.map((it) => [it, 0])) };
      const key = `${release.title}/${release.version}`;
      await db.write("work", [{ key, value: JSON.stringify(work), expect: null }]);
    },

    async play({ title }) {
      const [newest] = await readOnAir(title);
      if (newest === undefined) return null;
      const release = JSON.parse(newest.value) as Release;
      return indexesOf(release).map((index) => pathOf(release, index));
    },

    async fetch({ path }) {
      const blob = await readBlob(path);
      return blob === undefined ? null : { blob, maxAgeMs: YEAR_MS };
    },

    async progress({ user, title, seconds, sequence }) {
      hold(rowOf(user, title), { [`${user}:${title}`]: [sequence, seconds] });
    },

    async resume({ user, title }) {
      const row = await db.get(rowOf(user, title), "", { replica: true });
      return (JSON.parse(row ?? "{}") as Positions)[`${user}:${title}`]?.[1] ?? null;
    },
  };
}

/** Encodes one batch, or puts a complete version on air. Returns whether there was anything to do. */
async function workOnce(infra: Studio): Promise<boolean> {
  const { db, scheduler } = infra;
  for (const { key, value } of await db.range("work", { limit: 200 })) {
    const { release, leases } = JSON.parse(value) as Work;
    const left = Object.keys(leases);
    if (left.length === 0) {
      // Versions sort by number, so the order in which they arrive does not matter.
      const version = String(release.version).padStart(3, "0");
      await db.write(`title:${release.title}`, [{ key: version, value: JSON.stringify(release) }]);
      await db.write("work", [{ key, value: null }]);
      return true;
    }
    const first = left.find((it) => leases[it]! <= scheduler.now());
    if (first === undefined) continue;
    leases[first] = scheduler.now() + LEASE_MS;
    const leased = JSON.stringify({ release, leases });
    if (await db.write("work", [{ key, value: leased, expect: value }])) {
      await encodeBatch(infra, release, Number(first));
      await strikeOff(infra, key, first);
    }
    return true;
  }
  return false;
}

async function encodeBatch(
  { blobs, encode }: Studio,
  release: Release,
  first: number,
): Promise<void> {
  const encodeOne = async (index: number): Promise<void> =>
    await blobs.put(pathOf(release, index), await encode(release.title, release.version, index));
  await Promise.all(
    indexesOf(release)
      .slice(first, first + BATCH_SEGMENTS)
      .map(encodeOne),
  );
}

async function strikeOff({ db }: Infra, key: string, first: string): Promise<void> {
  for (;;) {
    const row = await db.get("work", key);
    if (row === undefined) return;
    const work = JSON.parse(row) as Work;
    delete work.leases[first];
    if (await db.write("work", [{ key, value: JSON.stringify(work), expect: row }])) return;
  }
}

/** Holds positions by row, and saves each row 4 to 8 s after its first news. */
function positionBuffer({ db, scheduler, random }: Infra): (row: string, news: Positions) => void {
  const held = new Map<string, Positions>();

  async function save(row: string, news: Positions): Promise<void> {
    try {
      const old = (await db.get(row, "")) ?? null;
      const value = JSON.stringify(merge(JSON.parse(old ?? "{}") as Positions, news));
      if (await db.write(row, [{ key: "", value, expect: old }])) return;
    } catch {
      // Merging twice changes nothing, so a rejection is treated like a lost race.
    }
    scheduler.after(RETRY_MS, () => void save(row, news));
  }

  return (row, news) => {
    if (!held.has(row)) {
      scheduler.after(MIN_SAVE_DELAY_MS * (1 + random.next()), () => {
        void save(row, held.get(row)!);
        held.delete(row);
      });
    }
    held.set(row, merge(held.get(row) ?? {}, news));
  };
}

function merge(into: Positions, news: Positions): Positions {
  for (const [key, position] of Object.entries(news)) {
    if (position[0] > (into[key]?.[0] ?? -Infinity)) into[key] = position;
  }
  return into;
}

/** All who ask for a key during its read, or for `keepMs` after it, share that read. */
function shareReads<Value>(
  { scheduler }: Infra,
  keepMs: number,
  read: (key: string) => Promise<Value>,
): (key: string) => Promise<Value> {
  const reads = new Map<string, Promise<Value>>();
  return (key) => {
    const shared = reads.get(key);
    if (shared !== undefined) return shared;
    const own = read(key);
    const forget = (): void => void reads.delete(key);
    reads.set(key, own);
    own.then(() => scheduler.after(keepMs, forget), forget);
    return own;
  };
}

function rowOf(user: string, title: string): string {
  return `positions:${user}:${title}`;
}

function pathOf({ title, version }: Release, index: number): string {
  return `video/${title}/${version}/${index}`;
}

function indexesOf({ segments }: Release): number[] {
  return Array.from({ length: segments }, (_, index) => index);
}
