/** @design A channel for each instance, a registry of who listens to a chat, and pings that reveal an outage. */
import type { Infra, Socket } from "kata/kit";
import type {
  Message,
  NewMessage,
  Service,
} from "../../../../katas/systems/whatsapp-service/stub.ts";

/** Shorter than the bus is silent, so that every outage swallows a ping. */
const PING_MS = 1_000;
/** After an outage, the chats are read again over this long, not all at once. */
const RESYNC_MS = 2_500;
const LEASE_MS = 600_000;
const RETRY_MS = 300;
const PAGE_ROWS = 200;

/** One phone in one chat, and the last position that its socket was sent. */
interface Reader {
  readonly socket: Socket<Message>;
  cursor: number;
}

/**
 * Each instance has one channel, and a registry says which instances want a chat. Nothing is said twice
 * and nothing is polled: an instance pings itself, and reads its chats again if a ping goes missing.
 */
export function createService(infra: Infra): Service {
  const { db, bus, scheduler, random, instance } = infra;
  const rooms = new Map<string, Room>();
  const leasedUntilMs = new Map<string, number>();
  const listening = listen();
  // The first ping counts as a gap too: nobody knows what the bus did before it.
  let lastPing = -1;

  async function listen(): Promise<void> {
    try {
      await bus.subscribe(`instance:${instance}`, hear);
      ping(1);
    } catch {
      await new Promise<void>((resolve) => scheduler.after(RETRY_MS, resolve));
      await listen();
    }
  }

  function ping(number: number): void {
    bus.publish(`instance:${instance}`, String(number)).catch(() => {});
    scheduler.after(PING_MS, () => ping(number + 1));
  }

  function hear(body: string): void {
    const heard = JSON.parse(body) as Message | number;
    if (typeof heard !== "number") return rooms.get(heard.chat)?.hear(heard);
    if (heard !== lastPing + 1) resync();
    lastPing = heard;
  }

  function resync(): void {
    for (const room of rooms.values()) {
      scheduler.after(random.next() * RESYNC_MS, () => void room.catchUp());
    }
  }

  /** The row of a dead instance stays behind, so it carries the time at which it expires. */
  async function register(chat: string): Promise<void> {
    const untilMs = scheduler.now() + LEASE_MS;
    if ((leasedUntilMs.get(chat) ?? 0) > untilMs - LEASE_MS / 2) return;
    await db.write(`listeners:${chat}`, [{ key: instance, value: String(untilMs) }]);
    if (rooms.has(chat)) leasedUntilMs.set(chat, untilMs);
  }

  function renew(chat: string, room: Room): void {
    scheduler.after(LEASE_MS / 20, () => {
      if (room.readers.size === 0) {
        rooms.delete(chat);
        leasedUntilMs.delete(chat);
        return;
      }
      register(chat).catch(() => {});
      renew(chat, room);
    });
  }

  async function join(chat: string, reader: Reader): Promise<void> {
    const room = rooms.get(chat) ?? new Room(infra, chat);
    if (!rooms.has(chat)) renew(chat, room);
    rooms.set(chat, room);
    room.readers.add(reader);
    void reader.socket.closed.then(() => room.readers.delete(reader));
    // A sender writes and then looks for listeners, so a listener must register and then read.
    await register(chat);
    void room.catchUp();
  }

  async function route(message: Message, after?: string): Promise<void> {
    const partition = `listeners:${message.chat}`;
    const rows = await db.range(partition, { after, limit: PAGE_ROWS });
    await Promise.all(
      rows.map(({ key, value }) =>
        Number(value) > scheduler.now()
          ? bus.publish(`instance:${key}`, JSON.stringify(message))
          : db.write(partition, [{ key, value: null, expect: value }]),
      ),
    );
    if (rows.length === PAGE_ROWS) await route(message, rows.at(-1)?.key);
  }

  return {
    async createChat({ chat, members }) {
      const row = { key: chat, value: "" };
      await Promise.all(members.map((user) => db.write(`chats:${user}`, [row])));
    },

    async send(request) {
      const message = await append(infra, request);
      await route(message);
      return message.position;
    },

    async connect({ user, cursors }, socket) {
      await listening;
      const rows = await db.range(`chats:${user}`, { limit: PAGE_ROWS });
      const known = new Map(Object.entries(cursors));
      await Promise.all(rows.map(({ key }) => join(key, { socket, cursor: known.get(key) ?? 0 })));
    },
  };
}

/** The phones of one chat on this instance. They share every read of its log. */
class Room {
  readonly readers = new Set<Reader>();
  readonly #infra: Infra;
  readonly #chat: string;
  #isReading = false;
  #mayBeBehind = false;

  constructor(infra: Infra, chat: string) {
    this.#infra = infra;
    this.#chat = chat;
  }

  /** A message that skips a position would make a phone ignore the one before it. */
  hear(message: Message): void {
    this.#offer(message);
    if (this.#lowestCursor() < message.position) void this.catchUp();
  }

  /** One read at a time. Whoever asks meanwhile gets another, because this one may be too old. */
  async catchUp(): Promise<void> {
    this.#mayBeBehind = true;
    if (this.#isReading) return;
    this.#isReading = true;
    try {
      while (this.#mayBeBehind && this.readers.size > 0) {
        this.#mayBeBehind = false;
        const page = await readPage(this.#infra, this.#chat, this.#lowestCursor());
        for (const message of page) this.#offer(message);
        if (page.length === PAGE_ROWS) this.#mayBeBehind = true;
      }
    } catch {
      this.#infra.scheduler.after(RETRY_MS, () => void this.catchUp());
    }
    this.#isReading = false;
  }

  #offer(message: Message): void {
    for (const reader of this.readers) {
      if (message.position !== reader.cursor + 1) continue;
      reader.cursor = message.position;
      reader.socket.send(message);
    }
  }

  #lowestCursor(): number {
    return Math.min(...[...this.readers].map(({ cursor }) => cursor));
  }
}

/** Padded, so that keys sort like numbers. They also sort after the keys of request IDs. */
function keyOf(position: number): string {
  return `m:${String(position).padStart(12, "0")}`;
}

/** Takes the next position and records the request in one write, so the log has no gaps and no repeats. */
async function append(
  { db }: Infra,
  { requestId, chat, from, text }: NewMessage,
): Promise<Message> {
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

async function readPage({ db }: Infra, chat: string, cursor: number): Promise<Message[]> {
  const rows = await db.range(`log:${chat}`, { after: keyOf(cursor), limit: PAGE_ROWS });
  return rows.map(({ value }) => JSON.parse(value) as Message);
}
