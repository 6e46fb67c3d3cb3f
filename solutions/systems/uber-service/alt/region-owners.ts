/** @design Each region is leased to one instance, which keeps its positions in memory and matches in batches. */
import type { Change, Infra } from "kata/kit";
import type {
  Booking,
  Point,
  Report,
  Service,
  TripRequest,
} from "../../../../katas/systems/uber-service/stub.ts";

const REGION_METERS = 2_000;
const NEARBY_METERS = 1_000;
const SEARCH_METERS = 3_000;
const FRESH_MS = 4_500;
const OFFER_MS = 3_000;
const REMIND_MS = 1_000;
const SEARCH_TTL_MS = 30_000;
/** Well under the second in which a report must show. */
const TICK_MS = 500;
const LEASE_MS = 1_500;
const BUSY = "-";

type Car = readonly [driver: string, x: number, y: number, atMs: number];
type News = { readonly car: Car } | { readonly waiting: TripRequest };

type Pair = Booking & { readonly meters: number };

/** For each trip, when each driver was last asked. */
type Asked = Map<string, Map<string, number>>;

/**
 * Each region has one owner, which hears its reports on the bus, keeps them in memory, and matches its
 * trips in batches. The lease only saves work: if two instances hold it, the table still decides.
 */
export function createService(infra: Infra): Service {
  const { db, cache, queue, bus, scheduler } = infra;

  /** Whoever has news for a region without an owner becomes it, so idle instances poll nothing. */
  async function tellOwner(point: Point, news: News): Promise<void> {
    const region = regionOf(point);
    const [owner] = await cache.get([`owner:${region}`]);
    if (owner === undefined) await tryToOwn(infra, region);
    await bus.publish(`region:${region}`, JSON.stringify(news));
  }

  async function claim(name: string, owner: string, ...more: Change[]): Promise<boolean> {
    if (await db.write(name, [{ key: "", value: owner, expect: null }, ...more])) return true;
    return (await db.get(name, "")) === owner;
  }

  async function release({ driver, trip }: Booking): Promise<void> {
    await db.write(`driver:${driver}`, [{ key: "", value: null, expect: trip }]);
    await cache.delete(`offer:${driver}`);
  }

  return {
    async locate({ driver, x, y }) {
      await tellOwner({ x, y }, { car: [driver, x, y, Math.floor(scheduler.now())] });
      const [offer = BUSY] = await cache.get([`offer:${driver}`]);
      return offer === BUSY ? null : offer;
    },

    async nearby(point) {
      const cars = await readCars(infra, regionsAround(point, NEARBY_METERS));
      const near = cars.filter((car) => metersBetween(car, point) <= NEARBY_METERS);
      return near.map(({ driver }) => driver);
    },

    request: (request) => queue.send(JSON.stringify(request)),

    /** Owners and the bus both forget, so a trip keeps reminding its region until it has a driver. */
    async onMessage(body) {
      const waiting = JSON.parse(body) as TripRequest;
      if ((await db.get(`trip:${waiting.trip}`, "", { replica: true })) !== undefined) return;
      await tellOwner(waiting, { waiting });
      await queue.send(body, { delayMs: REMIND_MS });
    },

    async accept({ driver, trip }) {
      const onlyOnce = { key: `claimed for ${trip}`, value: "", expect: null };
      if (!(await claim(`driver:${driver}`, trip, onlyOnce))) return false;
      const hasWon = await claim(`trip:${trip}`, driver);
      if (hasWon) await cache.set(`offer:${driver}`, BUSY, { ttlMs: FRESH_MS });
      else await release({ driver, trip });
      return hasWon;
    },

    finish: release,
  };
}

/** Takes the region's lease, and serves the region for as long as it can renew it. */
async function tryToOwn(infra: Infra, region: string): Promise<void> {
  const { cache, bus, scheduler, instance, random } = infra;
  const token = `${instance} ${random.next()}`;
  const cars = new Map<string, Car>();
  const waiting = new Map<string, TripRequest>();
  const asked: Asked = new Map();
  const lease = (expect: string | null): Promise<boolean> =>
    cache.set(`owner:${region}`, token, { ttlMs: LEASE_MS, expect }).catch(() => false);

  // It listens first: others send their news as soon as they see the lease.
  const unsubscribe = await bus.subscribe(`region:${region}`, (body) => {
    const news = JSON.parse(body) as News;
    if ("car" in news) cars.set(news.car[0], news.car);
    else waiting.set(news.waiting.trip, news.waiting);
  });

  async function serve(): Promise<void> {
    for (const [driver, , , atMs] of cars.values()) {
      if (atMs < scheduler.now() - FRESH_MS) cars.delete(driver);
    }
    await cache.set(`cars:${region}`, JSON.stringify([...cars.values()]), { ttlMs: FRESH_MS });
    const batch = [...waiting.values()];
    waiting.clear();
    await matchBatch(infra, batch, asked);
  }

  async function tick(): Promise<void> {
    if (!(await lease(token))) return unsubscribe();
    scheduler.after(TICK_MS, () => void tick());
    await serve().catch(() => {});
  }

  if (await lease(null)) scheduler.after(TICK_MS, () => void tick());
  else unsubscribe();
}

/** Goes through all pairs of a trip and a driver, closest first. */
async function matchBatch(
  infra: Infra,
  batch: readonly TripRequest[],
  asked: Asked,
): Promise<void> {
  const nowMs = infra.scheduler.now();
  const lastOfferMs = (trip: string): number =>
    Math.max(-Infinity, ...(asked.get(trip)?.values() ?? []));
  for (const trip of asked.keys())
    if (lastOfferMs(trip) < nowMs - SEARCH_TTL_MS) asked.delete(trip);
  const due = batch.filter(({ trip }) => lastOfferMs(trip) + OFFER_MS <= nowMs);
  if (due.length === 0) return;
  const cars = await readCars(
    infra,
    due.flatMap((request) => regionsAround(request, SEARCH_METERS)),
  );
  const pairs = due
    .flatMap((request) => candidates(request, cars, asked))
    .sort((a, b) => a.meters - b.meters);
  const [served, taken] = [new Set<string>(), new Set<string>()];
  for (const { trip, driver } of pairs) {
    if (served.has(trip) || taken.has(driver)) continue;
    taken.add(driver);
    // The owner next door may want the same driver.
    if (!(await infra.cache.set(`offer:${driver}`, trip, { ttlMs: OFFER_MS, expect: null })))
      continue;
    served.add(trip);
    asked.set(trip, new Map(asked.get(trip)).set(driver, nowMs));
  }
}

/** The drivers within reach who have not been asked yet, or else the one who was asked longest ago. */
function candidates(request: TripRequest, cars: readonly Report[], asked: Asked): Pair[] {
  const { trip } = request;
  const askedMs = ({ driver }: Pair): number => asked.get(trip)?.get(driver) ?? -1;
  const pairs = cars
    .map((car) => ({ trip, driver: car.driver, meters: metersBetween(car, request) }))
    .filter(({ meters }) => meters <= SEARCH_METERS);
  const oldestMs = Math.min(...pairs.map(askedMs));
  return pairs.filter((pair) => askedMs(pair) === oldestMs);
}

/** The latest position of each driver, from the snapshots that these regions' owners wrote. */
async function readCars(
  { cache, scheduler }: Infra,
  regions: readonly string[],
): Promise<Report[]> {
  const snapshots = await cache.get([...new Set(regions)].map((region) => `cars:${region}`));
  const cars = snapshots
    .flatMap((snapshot) => JSON.parse(snapshot ?? "[]") as Car[])
    .filter(([, , , atMs]) => atMs > scheduler.now() - FRESH_MS)
    .sort((a, b) => a[3] - b[3]);
  return [...new Map(cars.map(([driver, x, y]) => [driver, { driver, x, y }])).values()];
}

function regionsAround({ x, y }: Point, meters: number): string[] {
  const regions: string[] = [];
  for (let dx = -meters; dx <= meters; dx += REGION_METERS) {
    for (let dy = -meters; dy <= meters; dy += REGION_METERS)
      regions.push(regionOf({ x: x + dx, y: y + dy }));
  }
  return regions;
}

function regionOf({ x, y }: Point): string {
  return `${Math.floor(x / REGION_METERS)},${Math.floor(y / REGION_METERS)}`;
}

function metersBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
