/** @design Waiting trips are rows that reports sweep, and each position has a cache key of its own. */
import type { Change, Infra } from "kata/kit";
import type {
  Booking,
  Point,
  Report,
  Service,
  TripRequest,
} from "../../../../katas/systems/uber-service/stub.ts";

const CELL_METERS = 1_000;
const DISTRICT_METERS = 3_000;
const NEARBY_METERS = 1_000;
const SEARCH_METERS = 3_000;
const FRESH_MS = 4_500;
/** How long a driver stays on a cell's roster. They renew it halfway. */
const LISTED_MS = 30_000;
const OFFER_MS = 3_000;
const SWEEP_EVERY_MS = 1_000;
const ASKED_TTL_MS = 60_000;
const BUSY = "-";

/** Until when each driver is listed. */
type Roster = [driver: string, untilMs: number][];

/**
 * No queue, no bus and no timers. Waiting trips are rows of their district, and reports are the clock: once
 * a second, a report from within reach sweeps the district. Without such a report, nobody could be asked anyway.
 */
export function createService(infra: Infra): Service {
  const { db, cache } = infra;

  async function claim(name: string, owner: string, ...more: Change[]): Promise<boolean> {
    if (await db.write(name, [{ key: "owner", value: owner, expect: null }, ...more])) return true;
    return (await db.get(name, "owner")) === owner;
  }

  async function release({ driver, trip }: Booking): Promise<void> {
    await db.write(`driver:${driver}`, [{ key: "owner", value: null, expect: trip }]);
    await cache.delete(`offer:${driver}`);
  }

  return {
    async locate(report) {
      await savePosition(infra, report);
      // If this fails, a later report sweeps.
      sweepAround(infra, report).catch(() => {});
      const [offer = BUSY] = await cache.get([`offer:${report.driver}`]);
      return offer === BUSY ? null : offer;
    },

    nearby: (point) => driversAround(infra, point, NEARBY_METERS),

    async request(request) {
      if ((await db.get(`trip:${request.trip}`, "owner")) !== undefined) return;
      const list = `waiting:${squareOf(request, DISTRICT_METERS)}`;
      await db.write(`trip:${request.trip}`, [{ key: "list", value: list }]);
      await db.write(list, [{ key: request.trip, value: JSON.stringify(request) }]);
    },

    async accept({ driver, trip }) {
      const onlyOnce = { key: `claimed for ${trip}`, value: "", expect: null };
      if (!(await claim(`driver:${driver}`, trip, onlyOnce))) return false;
      const hasWon = await claim(`trip:${trip}`, driver);
      if (hasWon) await cache.set(`offer:${driver}`, BUSY, { ttlMs: FRESH_MS });
      else await release({ driver, trip });
      // A loser strikes the trip off too, in case a repeated request has listed it again.
      const list = await db.get(`trip:${trip}`, "list");
      if (list !== undefined) await db.write(list, [{ key: trip, value: null }]);
      return hasWon;
    },

    finish: release,
  };
}

async function sweepAround(infra: Infra, point: Point): Promise<void> {
  const { db, cache } = infra;
  const districts = squaresAround(point, SEARCH_METERS, DISTRICT_METERS);
  const swept = await cache.get(districts.map((district) => `swept:${district}`));
  const sweep = async (district: string): Promise<void> => {
    if (!(await cache.set(`swept:${district}`, "1", { ttlMs: SWEEP_EVERY_MS, expect: null })))
      return;
    const rows = await db.range(`waiting:${district}`, { limit: 200, replica: true });
    for (const { value } of rows) await offerTrip(infra, JSON.parse(value) as TripRequest);
  };
  await Promise.all(districts.filter((_, at) => swept[at] === undefined).map(sweep));
}

/** Unless an offer stands, asks the nearest new driver, or else the one who was asked longest ago. */
async function offerTrip(infra: Infra, request: TripRequest): Promise<void> {
  const { cache } = infra;
  const { trip } = request;
  // Taken first, because a long sweep overlaps the next.
  if (!(await cache.set(`standing:${trip}`, "1", { ttlMs: OFFER_MS, expect: null }))) return;
  const [history = "[]"] = await cache.get([`asked:${trip}`]);
  const asked = JSON.parse(history) as string[];
  const isNew = (driver: string): boolean => !asked.includes(driver);
  const offerTo = async (drivers: readonly string[]): Promise<boolean> => {
    for (const driver of drivers) {
      if (!(await cache.set(`offer:${driver}`, trip, { ttlMs: OFFER_MS, expect: null }))) continue;
      const order = [...asked.filter((it) => it !== driver), driver];
      await cache.set(`asked:${trip}`, JSON.stringify(order), { ttlMs: ASKED_TTL_MS });
      return true;
    }
    return false;
  };
  if (await offerTo((await driversAround(infra, request, NEARBY_METERS)).filter(isNew))) return;
  const all = await driversAround(infra, request, SEARCH_METERS);
  const next = all.some(isNew)
    ? all.filter(isNew)
    : asked.filter((it) => all.includes(it)).slice(0, 1);
  if (!(await offerTo(next))) await cache.delete(`standing:${trip}`);
}

/** A position has a key of its own, so reports do not race. Only joining a cell changes its roster. */
async function savePosition({ cache, scheduler }: Infra, { driver, x, y }: Report): Promise<void> {
  await cache.set(`car:${driver}`, JSON.stringify({ x, y }), { ttlMs: FRESH_MS });
  const key = `roster:${squareOf({ x, y }, CELL_METERS)}`;
  const nowMs = Math.floor(scheduler.now());
  for (;;) {
    const [old] = await cache.get([key]);
    const roster = JSON.parse(old ?? "[]") as Roster;
    if (roster.some(([it, untilMs]) => it === driver && untilMs > nowMs + LISTED_MS / 2)) return;
    const others = roster.filter(([it, untilMs]) => it !== driver && untilMs > nowMs);
    const value = JSON.stringify([...others, [driver, nowMs + LISTED_MS]]);
    if (await cache.set(key, value, { ttlMs: LISTED_MS, expect: old ?? null })) return;
  }
}

/** Nearest first. A roster only says who may be there, and the position decides. */
async function driversAround({ cache }: Infra, point: Point, meters: number): Promise<string[]> {
  const cells = squaresAround(point, meters, CELL_METERS);
  const rosters = await cache.get(cells.map((cell) => `roster:${cell}`));
  const listed = rosters.flatMap((roster) => JSON.parse(roster ?? "[]") as Roster);
  const drivers = [...new Set(listed.map(([driver]) => driver))];
  const places = await cache.get(drivers.map((driver) => `car:${driver}`));
  return drivers
    .map((driver, at) => ({ driver, away: metersTo(point, places[at]) }))
    .filter(({ away }) => away <= meters)
    .sort((a, b) => a.away - b.away)
    .map(({ driver }) => driver);
}

function metersTo(point: Point, place: string | undefined): number {
  if (place === undefined) return Infinity;
  const { x, y } = JSON.parse(place) as Point;
  return Math.hypot(x - point.x, y - point.y);
}

function squaresAround({ x, y }: Point, meters: number, sideMeters: number): string[] {
  const squares: string[] = [];
  for (let dx = -meters; dx <= meters; dx += sideMeters) {
    for (let dy = -meters; dy <= meters; dy += sideMeters) {
      if (x + dx >= 0 && y + dy >= 0) squares.push(squareOf({ x: x + dx, y: y + dy }, sideMeters));
    }
  }
  return squares;
}

function squareOf({ x, y }: Point, sideMeters: number): string {
  return `${Math.floor(x / sideMeters)},${Math.floor(y / sideMeters)}`;
}
