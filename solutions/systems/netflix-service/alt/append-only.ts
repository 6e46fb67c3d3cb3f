/** @design A tree of jobs, the whole catalog in each instance, and rows that never change. */
import type { Blob, Infra } from "kata/kit";
import type {
  Release,
  Service,
  Studio,
  Watching,
} from "../../../../katas/systems/netflix-service/stub.ts";

const YEAR_MS = 365 * 24 * 3_600_000;
const REFRESH_MS = 1_000;
const PAGE_ROWS = 200;
const MIN_SAVE_DELAY_MS = 4_000;
const RETRY_MS = 200;

/**
 * A node of a binary tree over the segments, numbered as in a heap: 1 is the root, n has the children
 * 2n and 2n + 1, and the nodes from `segments` on are the leaves.
 */
interface Job {
  readonly release: Release;
  readonly node: number;
}

interface Position {
  readonly seconds: number;
  readonly sequence: number;
}

/**
 * No row ever changes, so nothing needs a conditional write. Encoding fans out and in along a tree,
 * each instance holds the whole catalog, and a position is a row under its sequence.
 */
export function createService(infra: Studio): Service {
  const { db, queue, blobs } = infra;
  const currentCatalog = catalogCopy(infra);
  const hold = positionBuffer(infra);
  const reads = new Map<string, Promise<Blob | undefined>>();
  const send = (job: Job): Promise<void> => queue.send(JSON.stringify(job));

  return {
    publish: (release) => send({ release, node: 1 }),

    async play({ title }) {
      const release = (await currentCatalog()).get(title);
      if (release === undefined) return null;
      return Array.from({ length: release.segments }, (_, index) => pathOf(release, index));
    },

    async fetch({ path }) {
      const read = reads.get(path) ?? blobs.get(path).finally(() => reads.delete(path));
      reads.set(path, read);
      const blob = await read;
      return blob === undefined ? null : { blob, maxAgeMs: YEAR_MS };
    },

    async progress({ seconds, sequence, ...watching }) {
      hold(partitionOf(watching), { seconds, sequence });
    },

    async resume(watching) {
      const [latest] = await db.range(partitionOf(watching), { limit: 1, reverse: true });
      return latest === undefined ? null : Number(latest.value);
    },

    async onMessage(body) {
      const { release, node } = JSON.parse(body) as Job;
      if (node >= release.segments) return await encodeLeaf(infra, release, node);
      // Without this mark, each duplicate would repeat its whole subtree.
      if ((await db.get(treeOf(release, node), `split ${node}`)) !== undefined) return;
      await Promise.all([send({ release, node: 2 * node }), send({ release, node: 2 * node + 1 })]);
      await db.write(treeOf(release, node), [{ key: `split ${node}`, value: "" }]);
    },
  };
}

/** Each node is marked before its sibling is read, so the later of two always climbs on. */
async function encodeLeaf(infra: Studio, release: Release, leaf: number): Promise<void> {
  const { db, blobs, encode } = infra;
  const { title, version, segments } = release;
  const isDone = async (node: number): Promise<boolean> =>
    (await db.get(treeOf(release, node), `done ${node}`)) !== undefined;
  const index = leaf - segments;
  if (!(await isDone(leaf)))
    await blobs.put(pathOf(release, index), await encode(title, version, index));
  for (let node = leaf; node > 1; node >>= 1) {
    await db.write(treeOf(release, node), [{ key: `done ${node}`, value: "" }]);
    if (!(await isDone(node ^ 1))) return;
  }
  await db.write("catalog", [{ key: `${title}/${version}`, value: JSON.stringify(release) }]);
}

/** A catalog is small and rarely changes. Only an instance's first viewers wait for it. */
function catalogCopy(infra: Infra): () => Promise<Map<string, Release>> {
  const { scheduler } = infra;
  let copy: Map<string, Release> | undefined;
  let reading: Promise<Map<string, Release>>;

  function refresh(): void {
    reading = readCatalog(infra);
    reading.then(
      (catalog) => {
        copy = catalog;
        scheduler.after(REFRESH_MS, refresh);
      },
      () => scheduler.after(RETRY_MS, refresh),
    );
  }

  refresh();
  return async () => copy ?? (await reading);
}

/** The highest version of each title. */
async function readCatalog({ db }: Infra): Promise<Map<string, Release>> {
  const catalog = new Map<string, Release>();
  let after: string | undefined;
  do {
    const rows = await db.range("catalog", { limit: PAGE_ROWS, after, replica: true });
    for (const { value } of rows) {
      const release = JSON.parse(value) as Release;
      if (release.version > (catalog.get(release.title)?.version ?? 0))
        catalog.set(release.title, release);
    }
    after = rows[PAGE_ROWS - 1]?.key;
  } while (after !== undefined);
  return catalog;
}

/** Holds each viewer's latest position, and saves it 4 to 8 s after the first. */
function positionBuffer({
  db,
  scheduler,
  random,
}: Infra): (partition: string, position: Position) => void {
  const held = new Map<string, Position>();

  /** Only rows with a lower sequence are deleted, so the latest survives any race. */
  async function append(partition: string, key: string, value: string): Promise<void> {
    const older = await db.range(partition, {
      limit: 10,
      after: key,
      reverse: true,
      replica: true,
    });
    const deletions = older.map((row) => ({ key: row.key, value: null }));
    await db.write(partition, [{ key, value }, ...deletions]);
  }

  function save(partition: string, position: Position): void {
    const key = String(position.sequence).padStart(16, "0");
    append(partition, key, String(position.seconds)).catch(() => {
      scheduler.after(RETRY_MS, () => save(partition, position));
    });
  }

  return (partition, position) => {
    const last = held.get(partition);
    if (last === undefined || position.sequence > last.sequence) held.set(partition, position);
    if (last !== undefined) return;
    scheduler.after(MIN_SAVE_DELAY_MS * (1 + random.next()), () => {
      save(partition, held.get(partition)!);
      held.delete(partition);
    });
  };
}

/** Siblings share a partition, and a film spreads over all shards. */
function treeOf({ title, version }: Release, node: number): string {
  return `tree:${title}:${version}:${node >> 1}`;
}

function partitionOf({ user, title }: Watching): string {
  return `position:${user}:${title}`;
}

function pathOf({ title, version }: Release, index: number): string {
  return `video/${title}/${version}/${index}`;
}
