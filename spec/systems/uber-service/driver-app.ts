import type { World } from "kata/harness/system";
import type { Point, Service } from "../../../katas/systems/uber-service/stub.ts";

export const REPORT_EVERY_MS = 2_000;

/** What a driver does with the service's answers. */
interface Habits {
  readonly onOffer: (trip: string) => void;
  readonly onBooked: (trip: string) => void;
}

/** One driver's phone. It reports while the driver is free, and repeats what must get through. */
export class DriverApp {
  readonly id: string;
  /** Every trip that it was ever offered. */
  readonly seen = new Set<string>();
  place: Point;
  isOnline = true;
  leavesAfterTrip = false;
  readonly #world: World<Service>;
  readonly #habits: Habits;
  readonly #accepting = new Set<string>();
  readonly #won = new Set<string>();
  #trip: string | undefined;

  constructor(world: World<Service>, id: string, place: Point, habits: Habits) {
    this.#world = world;
    this.#habits = habits;
    this.id = id;
    this.place = place;
  }

  get isFree(): boolean {
    return this.#trip === undefined && !this.isAccepting;
  }

  get isAccepting(): boolean {
    return this.#accepting.size > 0;
  }

  /** Reports from now on, and moves before each report. */
  drive(move: (place: Point) => Point): void {
    if (this.leavesAfterTrip && this.#won.size > 0) return;
    this.#world.after(REPORT_EVERY_MS, () => this.drive(move));
    if (!this.isOnline || this.#trip !== undefined) return;
    this.place = move(this.place);
    const onAnswer = (trip: string | null): void => {
      if (typeof trip !== "string") return;
      this.seen.add(trip);
      this.#habits.onOffer(trip);
    };
    this.#world.request("locate", { driver: this.id, ...this.place }, { onAnswer });
  }

  accept(trip: string, via?: number): void {
    if (this.#accepting.has(trip) || this.#won.has(trip)) return;
    this.#accepting.add(trip);
    const onAnswer = (isBooked: boolean): void => {
      this.#accepting.delete(trip);
      if (!isBooked) return;
      this.#trip = trip;
      this.#won.add(trip);
      this.#habits.onBooked(trip);
    };
    const send = (): void =>
      void this.#world.request(
        "accept",
        { driver: this.id, trip },
        { via, onAnswer, onFailure: send },
      );
    send();
  }

  /** A late copy of an `accept` that was refused may now succeed, and then the driver hears of it. */
  acceptAgain(trip: string): void {
    if (this.#won.has(trip)) this.#world.request("accept", { driver: this.id, trip });
    else this.accept(trip);
  }

  /** Ends the trip, if there is one. */
  finish(via?: number): void {
    const trip = this.#trip;
    if (trip === undefined) return;
    const onAnswer = (): void => {
      if (this.#trip === trip) this.#trip = undefined;
    };
    const onFailure = (): void => this.finish(via);
    this.#world.request("finish", { driver: this.id, trip }, { via, onAnswer, onFailure });
  }
}
