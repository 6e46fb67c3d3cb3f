import type { Infra, Socket } from "kata/kit";
import type { Message, NewMessage, Service } from "./stub.ts";

const POLL_MS = 1_000;
const PAGE_ROWS = 200;

/** Each chat has a log in the table. For every phone, the instance polls the logs of its chats. */
export function createService(infra: Infra): Service {
  const { db, scheduler } = infra;

  /** Takes the next position and records the request in one write, so the log has no gaps and no repeats. */
  async function append({ requestId, chat, from, text }: NewMessage): Promise<Message> {
    const log = `log:${chat}`;
    for (;;) {
      const [last] = await db.range(log, { reverse: true, limit: 1 });
      const position = Number(last?.key.slice(2) ?? 0) + 1;
      const message = { chat, position, from, text };
      const isStored = await db.write(log, [
        { key: keyOf(position), value: JSON.stringify(message), expect: null },
        { key: `id:${requestId}`, value: String(position), expect: null },
      ]);
      if (isStored) return message;
      const earlier = await db.get(log, `id:${requestId}`);
      if (earlier !== undefined) return { ...message, position: Number(earlier) };
    }
  }

  async function readAfter(chat: string, cursor: number): Promise<Message[]> {
    const rows = await db.range(`log:${chat}`, { after: keyOf(cursor), limit: PAGE_ROWS });
    const page = rows.map(({ value }) => JSON.parse(value) as Message);
    if (page.length < PAGE_ROWS) return page;
    return [...page, ...(await readAfter(chat, cursor + PAGE_ROWS))];
  }

  /** Keeps one phone up to date in one chat, until its socket closes. */
  function follow(chat: string, socket: Socket<Message>, lastShown: number): void {
    let cursor = lastShown;
    let isOpen = true;
    void socket.closed.then(() => (isOpen = false));

    function deliver(message: Message): void {
      // After a gap, the phone would ignore the messages that were skipped.
      if (message.position !== cursor + 1) return;
      cursor = message.position;
      socket.send(message);
    }

    async function poll(): Promise<void> {
      if (!isOpen) return;
      // The next poll makes up for a read that fails.
      const messages = await readAfter(chat, cursor).catch(() => []);
      for (const message of messages) deliver(message);
      scheduler.after(POLL_MS, () => void poll());
    }

    void poll();
  }

  return {
    async createChat({ chat, members }) {
      const row = { key: chat, value: "" };
      await Promise.all(members.map((user) => db.write(`chats:${user}`, [row])));
    },

    async send(request) {
      const message = await append(request);
      return message.position;
    },

    async connect({ user, cursors }, socket) {
      const chats = await db.range(`chats:${user}`, { limit: PAGE_ROWS });
      const lastShown = new Map(Object.entries(cursors));
      for (const { key: chat } of chats) follow(chat, socket, lastShown.get(chat) ?? 0);
    },
  };
}

/** Padded, so that keys sort like numbers. They also sort after the keys of request IDs. */
function keyOf(position: number): string {
  return `m:${String(position).padStart(12, "0")}`;
}
