import type { Infra } from "kata/kit";
import type { Post, Service } from "./stub.ts";

const PAGE_SIZE = 20;
const MAX_ROWS_PER_READ = 200;

/** A post as it is stored. Its key sorts by time. */
interface Row {
  readonly key: string;
  readonly value: string;
}

/** Each post is stored once. A timeline is merged from the posts of everybody whom the user follows. */
export function createService(infra: Infra): Service {
  const { db, scheduler } = infra;

  /** The first try chooses the post's time, so a retry writes the same row again. */
  async function keyOf({ requestId }: Post): Promise<string> {
    const key = `${String(Math.floor(scheduler.now())).padStart(14, "0")}:${requestId}`;
    if (await db.write(`request:${requestId}`, [{ key: "", value: key, expect: null }])) return key;
    return (await db.get(`request:${requestId}`, ""))!;
  }

  function readNewest(partition: string): Promise<Row[]> {
    return db.range(partition, { limit: PAGE_SIZE, reverse: true });
  }

  async function readKeys(partition: string): Promise<string[]> {
    const keys: string[] = [];
    for (;;) {
      const rows = await db.range(partition, { limit: MAX_ROWS_PER_READ, after: keys.at(-1) });
      keys.push(...rows.map(({ key }) => key));
      if (rows.length < MAX_ROWS_PER_READ) return keys;
    }
  }

  return {
    async follow({ user, targets }) {
      const rows = targets.map((key) => ({ key, value: "" }));
      await db.write(`following:${user}`, rows);
    },

    async post(post) {
      const row = { key: await keyOf(post), value: JSON.stringify(post) };
      await db.write(`posts:${post.author}`, [row]);
    },

    async timeline({ user }) {
      const authors = [user, ...(await readKeys(`following:${user}`))];
      const posts = await Promise.all(authors.map((author) => readNewest(`posts:${author}`)));
      return pageOf(posts.flat());
    },
  };
}

/** The newest posts, each once. */
function pageOf(rows: readonly Row[]): Post[] {
  const distinct = [...new Map(rows.map((row) => [row.key, row])).values()];
  return distinct
    .sort((a, b) => (a.key < b.key ? 1 : -1))
    .slice(0, PAGE_SIZE)
    .map(({ value }) => JSON.parse(value) as Post);
}
