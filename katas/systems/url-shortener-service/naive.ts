import { hash32, type Infra } from "kata/kit";
import type { NewLink, Service } from "./stub.ts";

/** A removed link keeps its row, so that its code is never given out again. */
interface Link {
  readonly requestId: string;
  readonly url: string | null;
  readonly tracked: boolean;
}

/** Every request goes straight to the table. */
export function createService(infra: Infra): Service {
  const { db } = infra;

  async function readLink(code: string): Promise<Link | undefined> {
    const row = await db.get(`link:${code}`, "");
    return row === undefined ? undefined : (JSON.parse(row) as Link);
  }

  /** Whether the code belongs to this request, either now or since an earlier try. */
  async function claim(
    code: string,
    { requestId, url, tracked = false }: NewLink,
  ): Promise<boolean> {
    const value = JSON.stringify({ requestId, url, tracked });
    if (await db.write(`link:${code}`, [{ key: "", value, expect: null }])) return true;
    return (await readLink(code))?.requestId === requestId;
  }

  return {
    async create(link) {
      if (link.alias !== undefined) return (await claim(link.alias, link)) ? link.alias : null;
      // A retry computes the same codes in the same order, and so finds the row that it wrote.
      for (let attempt = 0; ; attempt += 1) {
        const code = hash32(link.requestId, attempt).toString(36);
        if (await claim(code, link)) return code;
      }
    },

    async resolve({ code }) {
      const link = await readLink(code);
      if (link === undefined || link.url === null) return null;
      if (link.tracked) await db.add(`clicks:${code}`, "", 1);
      return link.url;
    },

    async remove({ code }) {
      const link = await readLink(code);
      if (link === undefined) return;
      await db.write(`link:${code}`, [{ key: "", value: JSON.stringify({ ...link, url: null }) }]);
    },

    async clicks({ code }) {
      return Number((await db.get(`clicks:${code}`, "")) ?? 0);
    },
  };
}
