import type { Infra } from "kata/kit";
import type {
  HoldKey,
  NewEvent,
  NewHold,
  Service,
} from "../../../katas/systems/ticket-service/stub.ts";

const HOLD_MS = 10_000;
/** Well under the 3 s by which a seat map may lag. */
const SHARE_MS = 1_500;
const BATCH_MS = 400;
const PAGE_ROWS = 200;
/** A seat's row holds this word, or the time at which its hold expires. */
const SOLD = "sold";

/** A hold keeps its row forever, so that a late retry finds out what happened. */
interface Hold {
  readonly seats: readonly number[];
  readonly expiresAtMs: number;
  readonly state: "held" | "sold" | "ended";
}

/**
 * An event's seats and holds share a partition, so one conditional write changes a hold and all of
 * its seats. That partition cannot be split, so everything else keeps the crowd away from it.
 */
export function createService(infra: Infra): Service {
  const { db, scheduler } = infra;
  const findEvent = shared(infra, (eventId) => readEvent(infra, eventId));
  const findMap = shared(infra, async (eventId) => readMap(infra, await findEvent(eventId)));
  const nextTurn = turnDispenser(infra);

  async function isAdmitted({ eventId, fanId }: NewHold): Promise<boolean> {
    if ((await findEvent(eventId)).admitsPerSecond === undefined) return true;
    const turn = await db.get(`turns:${fanId}`, eventId);
    return turn !== undefined && Number(turn) <= scheduler.now();
  }

  return {
    async createEvent(event) {
      await db.write(`event:${event.eventId}`, [{ key: "", value: JSON.stringify(event) }]);
    },

    async hold(request) {
      return (await isAdmitted(request)) ? await holdSeats(infra, request) : "wait";
    },

    async buy(request) {
      return (await settle(infra, request, "sold")) === "sold";
    },

    async release(request) {
      await settle(infra, request, "ended");
    },

    seatMap: ({ eventId }) => findMap(eventId),

    async join({ eventId, fanId }) {
      for (;;) {
        const earlier = await db.get(`turns:${fanId}`, eventId);
        if (earlier !== undefined) return Number(earlier);
        // A crash between these two writes wastes a turn, but never gives a turn to two fans.
        const turnMs = await nextTurn(await findEvent(eventId));
        const row = { key: eventId, value: String(turnMs), expect: null };
        if (await db.write(`turns:${fanId}`, [row])) return turnMs;
      }
    },
  };
}

async function readEvent({ db }: Infra, eventId: string): Promise<NewEvent> {
  const row = await db.get(`event:${eventId}`, "");
  if (row === undefined) throw new Error(`there is no event ${eventId}`);
  return JSON.parse(row) as NewEvent;
}

/** An expired hold counts as free, so no job has to clean up after it. */
function symbolOf(row: string | undefined, nowMs: number): "." | "h" | "s" {
  if (row === SOLD) return "s";
  return row !== undefined && Number(row) > nowMs ? "h" : ".";
}

async function holdSeats(
  { db, scheduler }: Infra,
  { eventId, holdId, seats }: NewHold,
): Promise<number | "taken"> {
  const partition = `sale:${eventId}`;
  for (;;) {
    const rows = await Promise.all(seats.map((seat) => db.get(partition, `seat:${seat}`)));
    const areFree = rows.every((row) => symbolOf(row, scheduler.now()) === ".");
    if (areFree) {
      const hold: Hold = { seats, expiresAtMs: scheduler.now() + HOLD_MS, state: "held" };
      const value = String(hold.expiresAtMs);
      const changes = [
        { key: `hold:${holdId}`, value: JSON.stringify(hold), expect: null },
        ...seats.map((seat, at) => ({ key: `seat:${seat}`, value, expect: rows[at] ?? null })),
      ];
      if (await db.write(partition, changes)) return hold.expiresAtMs;
    }
    // What stood in the way may be an earlier try of this very request.
    const earlier = await db.get(partition, `hold:${holdId}`);
    if (earlier !== undefined) return (JSON.parse(earlier) as Hold).expiresAtMs;
    if (!areFree) return "taken";
  }
}

/** Gives a hold its final state, unless it has one already, and returns that state. */
async function settle(
  { db, scheduler }: Infra,
  { eventId, holdId }: HoldKey,
  wanted: "sold" | "ended",
): Promise<"sold" | "ended"> {
  const partition = `sale:${eventId}`;
  for (;;) {
    const row = await db.get(partition, `hold:${holdId}`);
    if (row === undefined) return "ended";
    const hold = JSON.parse(row) as Hold;
    if (hold.state !== "held") return hold.state;
    // "Too late" is written down too, or a slower copy of the same purchase could still succeed.
    const isLive = scheduler.now() < hold.expiresAtMs;
    const state = isLive ? wanted : "ended";
    const ownSeats = isLive ? hold.seats : [];
    const value = state === "sold" ? SOLD : null;
    const changes = [
      { key: `hold:${holdId}`, value: JSON.stringify({ ...hold, state }), expect: row },
      ...ownSeats.map((seat) => ({ key: `seat:${seat}`, value, expect: String(hold.expiresAtMs) })),
    ];
    if (await db.write(partition, changes)) return state;
  }
}

async function readMap(
  { db, scheduler }: Infra,
  { eventId, seatCount }: NewEvent,
): Promise<string> {
  const symbols = Array.from({ length: seatCount }, () => ".");
  // Seats sort after holds, so this skips the event's history.
  let after = "seat:";
  for (;;) {
    const rows = await db.range(`sale:${eventId}`, { limit: PAGE_ROWS, after });
    for (const { key, value } of rows) {
      symbols[Number(key.slice("seat:".length))] = symbolOf(value, scheduler.now());
      after = key;
    }
    if (rows.length < PAGE_ROWS) return symbols.join("");
  }
}

/** Reserves consecutive turns, and returns the first. The whole line is one number: its next free turn. */
async function reserveTurns(
  { db, scheduler }: Infra,
  eventId: string,
  spanMs: number,
): Promise<number> {
  const partition = `line:${eventId}`;
  for (;;) {
    const row = await db.get(partition, "");
    const firstMs = Math.max(Number(row ?? 0), scheduler.now());
    const change = { key: "", value: String(firstMs + spanMs), expect: row ?? null };
    if (await db.write(partition, [change])) return firstMs;
  }
}

/** Collects an event's new fans for a moment, and reserves turns for all of them with one write. */
function turnDispenser(infra: Infra): (event: NewEvent) => Promise<number> {
  const batches = new Map<string, { size: number; firstMs: Promise<number> }>();

  async function closeLater(eventId: string, gapMs: number): Promise<number> {
    await new Promise<void>((wake) => infra.scheduler.after(BATCH_MS, wake));
    const { size } = batches.get(eventId)!;
    batches.delete(eventId);
    return await reserveTurns(infra, eventId, size * gapMs);
  }

  return async ({ eventId, admitsPerSecond = Infinity }) => {
    const gapMs = 1_000 / admitsPerSecond;
    const batch = batches.get(eventId) ?? { size: 0, firstMs: closeLater(eventId, gapMs) };
    batches.set(eventId, batch);
    const place = batch.size++;
    return (await batch.firstMs) + place * gapMs;
  };
}

/** Keeps each read for a moment, from when it starts, so that a crowd shares one. */
function shared<T>(
  { scheduler }: Infra,
  read: (id: string) => Promise<T>,
): (id: string) => Promise<T> {
  const reads = new Map<string, Promise<T>>();
  return (id) => {
    if (reads.has(id)) return reads.get(id)!;
    const reading = read(id);
    reads.set(id, reading);
    reading.catch(() => reads.delete(id));
    scheduler.after(SHARE_MS, () => reads.delete(id));
    return reading;
  };
}
