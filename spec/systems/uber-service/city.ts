import {
  percentile,
  type RequestTo,
  type Users,
  type World,
  type WrongAnswer,
} from "kata/harness/system";
import type { Point, Service } from "../../../katas/systems/uber-service/stub.ts";
import { metersBetween } from "./distance.ts";
import { DriverApp } from "./driver-app.ts";
import { followTrip, waitMsOf, type Encounter, type Trip } from "./trip.ts";
import { wrongBookings } from "./wrong-bookings.ts";
import { wrongSearches } from "./wrong-searches.ts";

export const MATCHED_MS = 30_000;
const REACTION_MS = 300;

interface TripOptions {
  readonly isUnpopular?: boolean;
  readonly via?: number;
  readonly trip?: string;
}

/** The drivers and riders. Drivers only collect their offers until `takeOffers`. */
export class City implements Users {
  readonly drivers: DriverApp[] = [];
  readonly trips = new Map<string, Trip>();
  readonly #world: World<Service>;
  #willingSinceMs = Infinity;
  #tripMs = Infinity;
  #isClosing = false;

  constructor(world: World<Service>) {
    this.#world = world;
  }

  get isTakingOffers(): boolean {
    return this.#willingSinceMs < Infinity;
  }

  get waitingTrips(): Trip[] {
    return [...this.trips.values()].filter(({ match }) => match === undefined);
  }

  addDriver(
    place: Point,
    firstReportMs: number,
    { move = (from: Point): Point => from, id = `d${this.drivers.length + 1}` } = {},
  ): DriverApp {
    const driver: DriverApp = new DriverApp(this.#world, id, place, {
      onOffer: (trip) => this.#consider(driver, trip),
      onBooked: (trip) => this.#book(driver, trip),
    });
    this.drivers.push(driver);
    this.#world.after(firstReportMs, () => driver.drive(move));
    return driver;
  }

  request(
    pickup: Point,
    { isUnpopular = false, via, trip = `t${this.trips.size + 1}` }: TripOptions,
  ): void {
    this.trips.set(trip, {
      id: trip,
      pickup,
      requestedMs: this.#world.nowMs,
      isUnpopular,
      asked: new Set(),
      offers: [],
    });
    this.#world.request("request", { trip, ...pickup }, { via });
  }

  /** Reports are not repeated: a late copy would be the same as a new report. */
  replay({ method, args }: RequestTo<Service>): void {
    if (method === "accept")
      this.drivers.find(({ id }) => id === args.driver)?.acceptAgain(args.trip);
    if (method === "request") this.#world.request(method, args);
    if (method === "finish") this.#world.request(method, args);
  }

  /** From now on, free drivers accept what they see, and every trip takes this long. */
  takeOffers(tripMs = Infinity): void {
    this.#willingSinceMs = this.#world.nowMs;
    this.#tripMs = tripMs;
    for (const driver of this.drivers) if (!driver.isFree) this.#finishLater(driver);
  }

  /** Ends the run as soon as every trip has a driver. */
  close(): void {
    this.#isClosing = true;
    if (this.waitingTrips.length === 0) this.#world.finish();
  }

  waitMs(): number {
    return percentile([...this.trips.values()].map(waitMsOf), 0.95);
  }

  /** The story of the trip with the highest value. */
  followWorst(valueOf: (trip: Trip) => number): string[] {
    const all = [...this.trips.values()];
    return followTrip(
      all.reduce((a, b) => (valueOf(b) > valueOf(a) ? b : a)),
      all,
    );
  }

  pickupMeters(): number {
    return this.#meanOverMatched(({ match }) => match!.meters);
  }

  askedPerTrip(): number {
    return this.#meanOverMatched(({ asked }) => asked.size);
  }

  *wrongAnswers(): Iterable<WrongAnswer> {
    yield* this.#wrongOffers();
    yield* wrongBookings(this.#world);
    yield* wrongSearches(this.#world);
    yield* this.#lostTrips();
  }

  /** Infinity if the wait never ended: the few trips that found a driver would flatter the service. */
  #meanOverMatched(valueOf: (trip: Trip) => number): number {
    if (this.waitMs() === Infinity) return Infinity;
    return mean([...this.trips.values()].filter(({ match }) => match !== undefined).map(valueOf));
  }

  #consider(driver: DriverApp, id: string): void {
    const trip = this.trips.get(id);
    if (trip === undefined) return;
    const [first] = trip.asked.add(driver);
    const isIgnored = !this.isTakingOffers || (trip.isUnpopular && first === driver);
    trip.offers.push({ ...this.#encounter(driver, trip), isIgnored });
    if (isIgnored) return;
    this.#world.after(REACTION_MS, () => {
      if (driver.isFree) driver.accept(id);
    });
  }

  #book(driver: DriverApp, id: string): void {
    const trip = this.trips.get(id);
    if (trip === undefined) return;
    trip.match ??= this.#encounter(driver, trip);
    this.#finishLater(driver);
    if (this.#isClosing) this.close();
  }

  #encounter({ id, place }: DriverApp, { pickup }: Trip): Encounter {
    return { driver: id, atMs: this.#world.nowMs, meters: metersBetween(place, pickup) };
  }

  #finishLater(driver: DriverApp): void {
    if (this.#tripMs < Infinity) this.#world.after(this.#tripMs, () => driver.finish());
  }

  *#wrongOffers(): Iterable<WrongAnswer> {
    for (const about of this.#world.requestsTo("locate")) {
      const { isAnswered, result } = about;
      if (!isAnswered || result === null || this.trips.has(result ?? "")) continue;
      const actual = JSON.stringify(result) ?? "undefined";
      yield { rule: 2, about, expected: "null, or a trip that was requested", actual };
    }
  }

  *#lostTrips(): Iterable<WrongAnswer> {
    for (const { args, endMs } of this.#world.requestsTo("request")) {
      const { match, asked } = this.trips.get(args.trip)!;
      const dueMs = Math.max(endMs, this.#willingSinceMs) + MATCHED_MS;
      if ((match?.atMs ?? this.#world.nowMs) <= dueMs) continue;
      const names = [...asked].map(({ id }) => id).join(", ");
      yield {
        rule: 5,
        about: `the trip ${args.trip}`,
        expected: "a driver within 30 s, since a free one nearby would take it",
        actual: `none; ${names === "" ? "no driver ever saw it" : `it was offered to ${names}`}`,
      };
    }
  }
}

function mean(values: readonly number[]): number {
  return values.length === 0 ? Infinity : values.reduce((a, b) => a + b) / values.length;
}
