import type { Infra } from "kata/kit";
import type { Point, Report, Service, TripRequest } from "./stub.ts";

const NEARBY_METERS = 1_000;
const SEARCH_METERS = 3_000;
/** A position outlasts one lost report. */
const FRESH_MS = 4_500;
/** Up to 2 s until the driver's next report, and a moment to answer. */
const OFFER_MS = 3_000;
const RETRY_MS = 1_000;
const PAGE_ROWS = 200;

interface Car extends Report {
  readonly atMs: number;
}

/** A trip that waits for a driver, and the drivers who have been asked so far. */
interface Search extends TripRequest {
  readonly asked: readonly string[];
}

/** Positions and bookings are in the table. A job offers each trip to one driver after another. */
export function createService(infra: Infra): Service {
  const { db, cache, queue, scheduler } = infra;

  async function saveCar(car: Car): Promise<void> {
    await db.write("cars", [{ key: car.driver, value: JSON.stringify(car) }]);
  }

  async function readCars(after?: string): Promise<Car[]> {
    const rows = await db.range("cars", { limit: PAGE_ROWS, after });
    const cars = rows.map(({ value }) => JSON.parse(value) as Car);
    return rows.length < PAGE_ROWS ? cars : [...cars, ...(await readCars(rows.at(-1)?.key))];
  }

  /** Nearest first. */
  async function driversAround(point: Point, meters: number): Promise<string[]> {
    const metersTo = ({ x, y }: Point): number => Math.hypot(x - point.x, y - point.y);
    return (await readCars())
      .filter((car) => car.atMs > scheduler.now() - FRESH_MS && metersTo(car) <= meters)
      .sort((a, b) => metersTo(a) - metersTo(b))
      .map(({ driver }) => driver);
  }

  function searchAfter(delayMs: number, search: Search): Promise<void> {
    return queue.send(JSON.stringify(search), { delayMs });
  }

  return {
    async locate(report) {
      await saveCar({ ...report, atMs: Math.floor(scheduler.now()) });
      const [offer = null] = await cache.get([`offer:${report.driver}`]);
      return offer;
    },

    nearby: (point) => driversAround(point, NEARBY_METERS),

    request: (request) => searchAfter(0, { ...request, asked: [] }),

    /** Each job sends the next before it ends, so no crash loses a trip. */
    async onMessage(body) {
      const search = JSON.parse(body) as Search;
      const { trip, asked } = search;
      if ((await db.get("bookings", `trip:${trip}`)) !== undefined) return;
      const drivers = await driversAround(search, SEARCH_METERS);
      const unasked = drivers.filter((driver) => !asked.includes(driver));
      for (const driver of unasked) {
        // An offer is not a booking. If the cache loses it, the search simply goes on.
        if (await cache.set(`offer:${driver}`, trip, { ttlMs: OFFER_MS, expect: null }))
          return await searchAfter(OFFER_MS, { ...search, asked: [...asked, driver] });
      }
      // Once everybody has been asked, start again.
      await searchAfter(RETRY_MS, { ...search, asked: unasked.length === 0 ? [] : asked });
    },

    /** Both rows are in one partition, so a single write books the trip and the driver, or neither. */
    async accept({ driver, trip }) {
      const isBooked = await db.write("bookings", [
        { key: `trip:${trip}`, value: driver, expect: null },
        { key: `driver:${driver}`, value: trip, expect: null },
      ]);
      return isBooked || (await db.get("bookings", `trip:${trip}`)) === driver;
    },

    async finish({ driver, trip }) {
      await db.write("bookings", [{ key: `driver:${driver}`, value: null, expect: trip }]);
    },
  };
}
