import type { Change, Infra } from "kata/kit";
import type {
  Booking,
  Point,
  Report,
  Service,
  TripRequest,
} from "../../../katas/systems/uber-service/stub.ts";

const CELL_METERS = 1_000;
const NEARBY_METERS = 1_000;
/** Most trips find a driver in the first circle, which is much cheaper to read. */
const SEARCH_METERS = [1_000, 3_000];
/** Outlasts one lost report. */
const FRESH_MS = 4_500;
/** Up to 2 s until the driver's next report, and a moment to answer. */
const OFFER_MS = 3_000;
const RETRY_MS = 1_000;
const SEARCH_TTL_MS = 60_000;
/** Fills the offer of a driver who has accepted, until their last position has expired. */
const BUSY = "-";

interface Car extends Report {
  readonly atMs: number;
}

/** How far the search for a trip's driver has come. Losing it only repeats an offer. */
interface Search {
  readonly asked: readonly string[];
  readonly untilMs: number;
}

/** Positions and offers are in the cache, waiting trips in the queue, and bookings in the table. */
export function createService(infra: Infra): Service {
  const { db, cache, queue } = infra;
  return {
    async locate(report) {
      await savePosition(infra, report);
      const [offer = BUSY] = await cache.get([`offer:${report.driver}`]);
      return offer === BUSY ? null : offer;
    },

    nearby: (point) => driversAround(infra, point, NEARBY_METERS),

    async request(request) {
      await queue.send(JSON.stringify(request));
    },

    /** The message is the trip's timer. It sends its successor before it ends, so no crash loses it. */
    async onMessage(body) {
      const request = JSON.parse(body) as TripRequest;
      if ((await ownerOf(infra, `trip:${request.trip}`)) !== undefined) return;
      const delayMs = await advanceSearch(infra, request);
      await queue.send(body, { delayMs });
    },

    /** The driver comes first, because that claim can be taken back: a trip's claim ends its search. */
    async accept({ driver, trip }) {
      // The mark outlives the claim, so a late copy of this request cannot claim the driver again.
      const mark = { key: trip, value: "", expect: null };
      if (!(await claim(infra, `driver:${driver}`, trip, mark))) return false;
      if (!(await claim(infra, `trip:${trip}`, driver))) {
        await release({ driver, trip });
        return false;
      }
      await cache.set(`offer:${driver}`, BUSY, { ttlMs: FRESH_MS });
      return true;
    },

    finish: release,
  };

  async function release({ driver, trip }: Booking): Promise<void> {
    await db.write(`driver:${driver}`, [{ key: "", value: null, expect: trip }]);
    await cache.delete(`offer:${driver}`);
  }
}

/** Whether the row now names this owner. It may have done so since an earlier try. */
async function claim(
  infra: Infra,
  name: string,
  owner: string,
  ...more: Change[]
): Promise<boolean> {
  if (await infra.db.write(name, [{ key: "", value: owner, expect: null }, ...more])) return true;
  return (await ownerOf(infra, name)) === owner;
}

function ownerOf({ db }: Infra, name: string): Promise<string | undefined> {
  return db.get(name, "");
}

/** Asks the next driver, unless an offer still stands. Returns when to look again. */
async function advanceSearch(infra: Infra, request: TripRequest): Promise<number> {
  const { cache, scheduler } = infra;
  const key = `search:${request.trip}`;
  const [saved] = await cache.get([key]);
  const search: Search = saved === undefined ? { asked: [], untilMs: 0 } : JSON.parse(saved);
  // A message that came twice finds the offer of its twin.
  if (search.untilMs > scheduler.now()) return RETRY_MS;
  let unasked: string[] = [];
  for (const meters of SEARCH_METERS) {
    const drivers = await driversAround(infra, request, meters);
    unasked = drivers.filter((driver) => !search.asked.includes(driver));
    const driver = await offerToFirstFree(infra, request.trip, unasked);
    if (driver === undefined) continue;
    const next: Search = { asked: [...search.asked, driver], untilMs: scheduler.now() + OFFER_MS };
    await cache.set(key, JSON.stringify(next), { ttlMs: SEARCH_TTL_MS });
    return OFFER_MS;
  }
  // Everybody has been asked, so start again.
  if (unasked.length === 0) await cache.delete(key);
  return RETRY_MS;
}

/** An offer reserves its driver until it expires, so trips from one spot take different drivers. */
async function offerToFirstFree(
  { cache }: Infra,
  trip: string,
  drivers: readonly string[],
): Promise<string | undefined> {
  for (const driver of drivers) {
    if (await cache.set(`offer:${driver}`, trip, { ttlMs: OFFER_MS, expect: null })) return driver;
  }
  return undefined;
}

/** A cell is one value, so a report that loses a race for it reads it again. */
async function savePosition({ cache, scheduler }: Infra, report: Report): Promise<void> {
  const key = cellOf(report.x, report.y);
  const car: Car = { ...report, atMs: Math.floor(scheduler.now()) };
  for (;;) {
    const [old] = await cache.get([key]);
    const others = freshCars(old, car.atMs).filter(({ driver }) => driver !== car.driver);
    const value = JSON.stringify([...others, car]);
    if (await cache.set(key, value, { ttlMs: FRESH_MS, expect: old ?? null })) return;
  }
}

/** Nearest first. */
async function driversAround(infra: Infra, point: Point, meters: number): Promise<string[]> {
  const cells = await infra.cache.get(cellsAround(point, meters));
  const cars = cells
    .flatMap((cell) => freshCars(cell, infra.scheduler.now()))
    .filter((car) => metersBetween(car, point) <= meters)
    .sort((a, b) => metersBetween(a, point) - metersBetween(b, point));
  // A driver who has crossed a border is in both cells for a while.
  return [...new Set(cars.map(({ driver }) => driver))];
}

function freshCars(cell: string | undefined, nowMs: number): Car[] {
  return (JSON.parse(cell ?? "[]") as Car[]).filter(({ atMs }) => atMs > nowMs - FRESH_MS);
}

function cellsAround({ x, y }: Point, meters: number): string[] {
  const keys: string[] = [];
  for (let dx = -meters; dx <= meters; dx += CELL_METERS) {
    for (let dy = -meters; dy <= meters; dy += CELL_METERS) keys.push(cellOf(x + dx, y + dy));
  }
  return keys;
}

function cellOf(x: number, y: number): string {
  return `cell:${Math.floor(x / CELL_METERS)},${Math.floor(y / CELL_METERS)}`;
}

function metersBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
