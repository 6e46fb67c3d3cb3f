/** @design Keeps all seats of an event in one row, and lets the consumer of the log hand out turns. */
import type { Infra } from "kata/kit";
import type { HoldKey, NewEvent, Service } from "../../../../katas/systems/ticket-service/stub.ts";

const HOLD_MS = 10_000;
const COPY_MS = 1_000;
const POLL_MS = 300;
const MAX_POLLS = 6;
const FREE = "";
const SOLD = "!";

interface Hold {
  readonly seats: readonly number[];
  readonly expiresAtMs: number;
  readonly isSold?: boolean;
}

/**
 * All seats of an event are in one row, so a map is a single read. The log puts new fans in order,
 * and its consumer, the clerk, gives them their turns.
 */
export function createService({ db, log, scheduler }: Infra): Service {
  const copies = new Map<string, Promise<string | undefined>>();
  let copiedAtMs = 0;

  /** A row of the event as it was up to a second ago. All copies are dropped together. */
  async function copyOf(eventId: string, key: "settings" | "seats"): Promise<string> {
    if (scheduler.now() >= copiedAtMs + COPY_MS) {
      copies.clear();
      copiedAtMs = scheduler.now();
    }
    const name = `${eventId}:${key}`;
    if (!copies.has(name)) copies.set(name, db.get(`event:${eventId}`, key));
    return (await copies.get(name))!;
  }

  const rateOf = async (eventId: string): Promise<number | undefined> =>
    (JSON.parse(await copyOf(eventId, "settings")) as NewEvent).admitsPerSecond;
  const turnOf = async (eventId: string, fanId: string): Promise<number> =>
    Number((await db.get(`turn:${eventId}:${fanId}`, "")) ?? Infinity);
  const isFree = (seat: string): boolean =>
    seat === FREE || (seat !== SOLD && parseInt(seat, 36) <= scheduler.now());

  /** Lets `decide` change the seats and replace the hold, and starts over if somebody else wrote first. */
  async function transact(
    { eventId, holdId }: HoldKey,
    decide: (venue: string[], hold: Hold | undefined) => Hold | undefined,
  ): Promise<Hold | undefined> {
    const partition = `event:${eventId}`;
    for (;;) {
      const seatsRow = (await db.get(partition, "seats"))!;
      const holdRow = await db.get(partition, `hold:${holdId}`);
      const venue = seatsRow.split(",");
      const before = holdRow === undefined ? undefined : (JSON.parse(holdRow) as Hold);
      const after = decide(venue, before);
      if (after === before) return before;
      const changes = [
        { key: "seats", value: venue.join(","), expect: seatsRow },
        { key: `hold:${holdId}`, value: JSON.stringify(after), expect: holdRow ?? null },
      ];
      if (await db.write(partition, changes)) return after;
    }
  }

  function finish(key: HoldKey, mark: string): Promise<Hold | undefined> {
    return transact(key, (venue, hold) => {
      if (hold === undefined || hold.isSold !== undefined) return hold;
      if (hold.expiresAtMs <= scheduler.now()) return { ...hold, isSold: false };
      for (const seat of hold.seats) venue[seat] = mark;
      return { ...hold, isSold: mark === SOLD };
    });
  }

  async function giveTurns(eventId: string, fanIds: readonly string[]): Promise<void> {
    const turns = await Promise.all(fanIds.map((fanId) => turnOf(eventId, fanId)));
    const newFans = fanIds.filter((_, at) => turns[at] === Infinity);
    if (newFans.length === 0) return;
    const gapMs = 1_000 / (await rateOf(eventId))!;
    const end = await db.get(`line:${eventId}`, "");
    const firstMs = Math.max(Number(end ?? 0), scheduler.now());
    const turnAt = (place: number): string => String(firstMs + place * gapMs);
    const change = { key: "", value: turnAt(newFans.length), expect: end ?? null };
    if (!(await db.write(`line:${eventId}`, [change]))) throw new Error("another clerk was faster");
    await Promise.all(
      newFans.map((fanId, place) =>
        db.write(`turn:${eventId}:${fanId}`, [{ key: "", value: turnAt(place), expect: null }]),
      ),
    );
  }

  return {
    async createEvent(event) {
      await db.write(`event:${event.eventId}`, [
        { key: "settings", value: JSON.stringify(event), expect: null },
        { key: "seats", value: ",".repeat(event.seatCount - 1) },
      ]);
    },

    async hold(request) {
      const { eventId, fanId, seats } = request;
      const hasRoom = (await rateOf(eventId)) !== undefined;
      if (hasRoom && (await turnOf(eventId, fanId)) > scheduler.now()) return "wait";
      const hold = await transact(request, (venue, earlier) => {
        if (earlier !== undefined || !seats.every((seat) => isFree(venue[seat]!))) return earlier;
        const expiresAtMs = scheduler.now() + HOLD_MS;
        // In base 36, the times of 1,000 seats fit in one row.
        for (const seat of seats) venue[seat] = expiresAtMs.toString(36);
        return { seats, expiresAtMs };
      });
      return hold?.expiresAtMs ?? "taken";
    },

    buy: async (key) => (await finish(key, SOLD))?.isSold ?? false,

    async release(key) {
      await finish(key, FREE);
    },

    async seatMap({ eventId }) {
      const venue = (await copyOf(eventId, "seats")).split(",");
      return venue.map((seat) => (seat === SOLD ? "s" : isFree(seat) ? "." : "h")).join("");
    },

    async join({ eventId, fanId }) {
      for (let polls = 0; polls < MAX_POLLS; polls += 1) {
        const turnMs = await turnOf(eventId, fanId);
        if (turnMs !== Infinity) return turnMs;
        if (polls === 0) await log.append(eventId, fanId);
        await new Promise<void>((wake) => scheduler.after(POLL_MS, wake));
      }
      throw new Error("the clerk is behind");
    },

    async onRecords({ records }) {
      const lines = new Map<string, Set<string>>();
      for (const { key, body } of records)
        lines.set(key, (lines.get(key) ?? new Set<string>()).add(body));
      await Promise.all([...lines].map(([eventId, fanIds]) => giveTurns(eventId, [...fanIds])));
    },
  };
}
