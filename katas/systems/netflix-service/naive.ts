import type { Release, Service, Studio } from "./stub.ts";

interface Position {
  readonly seconds: number;
  readonly sequence: number;
}

/** One job encodes a whole version. Every request goes straight to the table or to blob storage. */
export function createService(infra: Studio): Service {
  const { db, queue, blobs, encode } = infra;

  async function read<Value>(partition: string): Promise<Value | undefined> {
    const row = await db.get(partition, "");
    return row === undefined ? undefined : (JSON.parse(row) as Value);
  }

  /** Versions and reports arrive in any order, so a value only replaces one with a lower rank. */
  async function keepHighest<Value>(
    partition: string,
    value: Value,
    rankOf: (value: Value) => number,
  ): Promise<void> {
    for (;;) {
      const row = (await db.get(partition, "")) ?? null;
      if (row !== null && rankOf(JSON.parse(row) as Value) >= rankOf(value)) return;
      const change = { key: "", value: JSON.stringify(value), expect: row };
      if (await db.write(partition, [change])) return;
    }
  }

  async function encodeSegment(release: Release, index: number): Promise<void> {
    await blobs.put(pathOf(release, index), await encode(release.title, release.version, index));
  }

  return {
    async publish(release) {
      await queue.send(JSON.stringify(release));
    },

    /** A version goes on air once all its segments are stored. After a crash, the job starts over. */
    async onMessage(body) {
      const release = JSON.parse(body) as Release;
      const onAir = await read<Release>(`title:${release.title}`);
      if (onAir !== undefined && onAir.version >= release.version) return;
      await Promise.all(indexesOf(release).map((index) => encodeSegment(release, index)));
      await keepHighest(`title:${release.title}`, release, ({ version }) => version);
    },

    async play({ title }) {
      const release = await read<Release>(`title:${title}`);
      if (release === undefined) return null;
      return indexesOf(release).map((index) => pathOf(release, index));
    },

    async fetch({ path }) {
      const blob = await blobs.get(path);
      return blob === undefined ? null : { blob, maxAgeMs: 0 };
    },

    async progress({ user, title, ...position }) {
      await keepHighest(`position:${user}:${title}`, position, ({ sequence }) => sequence);
    },

    async resume({ user, title }) {
      return (await read<Position>(`position:${user}:${title}`))?.seconds ?? null;
    },
  };
}

function pathOf({ title, version }: Release, index: number): string {
  return `video/${title}/${version}/${index}`;
}

function indexesOf({ segments }: Release): number[] {
  return Array.from({ length: segments }, (_, index) => index);
}
