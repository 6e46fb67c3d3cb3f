/** @design A channel and an inbox for each user, polled slowly, and a shared channel for each large group. */
import type { Infra, Socket } from "kata/kit";
import type {
  Message,
  NewMessage,
  Service,
} from "../../../../katas/systems/whatsapp-service/stub.ts";

/** A larger chat is a group: its messages touch no inbox. */
const MAX_FAN_OUT = 8;
/** Half of the 10 s that a message may take, since only what the bus lost waits for it. */
const POLL_MS = 5_000;
const GROUP_BATCH_MS = 200;
const RETRY_MS = 300;
const PAGE_ROWS = 200;
/** In an inbox, in place of a count. */
const GROUP = "group";

interface Phone {
  readonly user: string;
  readonly socket: Socket<Message>;
  /** The last position that the socket was sent, by chat. */
  readonly cursors: Map<string, number>;
  /** The rows of the inbox, as they were when they were last dealt with. */
  readonly marks: Map<string, string>;
}

/** The phones of one group on this instance. */
interface Group {
  readonly phones: Set<Phone>;
  readonly readSoon: () => void;
}

/**
 * Each user has a channel, and an inbox that counts the messages of each chat. One slow poll of it makes
 * up for whatever the bus lost. A group has a channel of its own, which only says that there is news.
 */
export function createService(infra: Infra): Service {
  const { db, bus, scheduler, random } = infra;

  async function membersOf(chat: string): Promise<string[]> {
    return JSON.parse((await db.get(`members:${chat}`, "")) ?? "[]") as string[];
  }

  const groups = new Map<string, Promise<Group>>();

  const groupOf = remembered(groups, async (chat): Promise<Group> => {
    const phones = new Set<Phone>();
    let isPlanned = false;
    const readSoon = (): void => {
      if (isPlanned) return;
      isPlanned = true;
      scheduler.after(GROUP_BATCH_MS, () => {
        isPlanned = false;
        deliver(infra, chat, [...phones]).catch(readSoon);
      });
    };
    const unsubscribe = await bus.subscribe(`group:${chat}`, readSoon);
    const stop = poll(async () => {
      if (phones.size > 0) return readSoon();
      groups.delete(chat);
      unsubscribe();
      stop();
    });
    return { phones, readSoon };
  });

  /** Starts at a random moment, so that phones that connect together do not poll together. */
  function poll(look: () => Promise<void>): () => void {
    let isStopped = false;
    const run = async (): Promise<void> => {
      if (isStopped) return;
      const delayMs = await look().then(
        () => POLL_MS,
        () => RETRY_MS,
      );
      scheduler.after(delayMs, () => void run());
    };
    scheduler.after(random.next() * POLL_MS, () => void run());
    return () => void (isStopped = true);
  }

  async function readInbox(phone: Phone, replica: boolean): Promise<void> {
    const rows = await db.range(`inbox:${phone.user}`, { limit: PAGE_ROWS, replica });
    const changed = rows.filter(({ key, value }) => phone.marks.get(key) !== value);
    await Promise.all(
      changed.map(async ({ key: chat, value }) => {
        if (value === GROUP) await joinGroup(chat, phone);
        else await deliver(infra, chat, [phone]);
        phone.marks.set(chat, value);
      }),
    );
  }

  async function joinGroup(chat: string, phone: Phone): Promise<void> {
    const { phones, readSoon } = await groupOf(chat);
    phones.add(phone);
    void phone.socket.closed.then(() => phones.delete(phone));
    readSoon();
  }

  function hear(phone: Phone, message: Message): void {
    offer(phone, message);
    if (cursorOf(phone, message.chat) >= message.position) return;
    // If this read fails, the next poll finds the inbox changed.
    deliver(infra, message.chat, [phone]).catch(() => {});
  }

  async function notify(user: string, message: Message): Promise<void> {
    // Counting a retry twice is harmless: the count only has to change.
    await db.add(`inbox:${user}`, message.chat, 1);
    await bus.publish(`user:${user}`, JSON.stringify(message));
  }

  return {
    async createChat({ chat, members }) {
      await db.write(`members:${chat}`, [{ key: "", value: JSON.stringify(members) }]);
      if (members.length <= MAX_FAN_OUT) return;
      const row = { key: chat, value: GROUP };
      await Promise.all(members.map((user) => db.write(`inbox:${user}`, [row])));
    },

    async send(request) {
      const [members, message] = await Promise.all([
        membersOf(request.chat),
        append(infra, request),
      ]);
      if (members.length > MAX_FAN_OUT) await bus.publish(`group:${message.chat}`, "");
      else await Promise.all(members.map((user) => notify(user, message)));
      return message.position;
    },

    async connect({ user, cursors }, socket) {
      const phone: Phone = {
        user,
        socket,
        cursors: new Map(Object.entries(cursors)),
        marks: new Map(),
      };
      const listener = (body: string): void => hear(phone, JSON.parse(body) as Message);
      void socket.closed.then(await bus.subscribe(`user:${user}`, listener));
      void socket.closed.then(poll(() => readInbox(phone, true)));
      await readInbox(phone, false);
    },
  };
}

/** Runs `load` once for each key, and again only if it failed or was deleted from `values`. */
function remembered<Value>(
  values: Map<string, Promise<Value>>,
  load: (key: string) => Promise<Value>,
): (key: string) => Promise<Value> {
  return (key) => {
    const value = values.get(key) ?? load(key);
    values.set(key, value);
    value.catch(() => values.delete(key));
    return value;
  };
}

function cursorOf({ cursors }: Phone, chat: string): number {
  return cursors.get(chat) ?? 0;
}

/** Only the very next message may go out, so reads and announcements can overlap freely. */
function offer(phone: Phone, message: Message): void {
  if (message.position !== cursorOf(phone, message.chat) + 1) return;
  phone.cursors.set(message.chat, message.position);
  phone.socket.send(message);
}

/** Sends these phones the rest of a chat's log. */
async function deliver(infra: Infra, chat: string, phones: readonly Phone[]): Promise<void> {
  if (phones.length === 0) return;
  const page = await readPage(infra, chat, Math.min(...phones.map((it) => cursorOf(it, chat))));
  for (const message of page) for (const phone of phones) offer(phone, message);
  if (page.length === PAGE_ROWS) await deliver(infra, chat, phones);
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
