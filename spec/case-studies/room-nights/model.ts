/** The naive hotel that `room-nights` is compared with: a list of all stays, added up on demand. */
import type * as Stub from "../../../katas/case-studies/room-nights/stub.ts";
import { DAY_MS } from "./player.ts";

export class NaiveHotel implements Stub.RoomNights {
  readonly #options: Stub.HotelOptions;
  /** `endMs` is Infinity once confirmed, and 0 once canceled. */
  readonly #stays: { type: string; from: number; to: number; rooms: number; endMs: number }[] = [];
  readonly #rules = new Map<string, Stub.NightRule>();
  #latestMs = 0;

  constructor(options: Stub.HotelOptions) {
    this.#options = options;
  }

  hold(type: string, from: number, to: number, rooms = 1): Stub.Hold | Stub.Refusal {
    if (rooms > this.available(type, from, to)) return this.#restriction(type, from, to) ?? "full";
    const endMs = this.#now() + this.#options.holdMs;
    return { id: String(this.#stays.push({ type, from, to, rooms, endMs })), expiresAtMs: endMs };
  }

  available(type: string, from: number, to: number): number {
    if (this.#restriction(type, from, to) !== undefined) return 0;
    const { types, overbookDays = 0 } = this.#options;
    const { rooms, overbookPercent = 0 } = types.find(({ name }) => name === type)!;
    const nowMs = this.#now();
    const stays = this.#stays.filter((stay) => stay.type === type && nowMs < stay.endMs);
    const left = Array.from({ length: to - from }, (_, i) => from + i).map((night) => {
      const percent = nowMs < (night - overbookDays + 1) * DAY_MS ? 100 + overbookPercent : 100;
      const limit = Math.floor(
        ((this.#rules.get(`${night} ${type}`)?.rooms ?? rooms) * percent) / 100,
      );
      return stays.reduce((n, it) => (it.from <= night && night < it.to ? n - it.rooms : n), limit);
    });
    return Math.max(0, Math.min(...left));
  }

  confirm(id: string): boolean {
    return this.#endAt(id, Infinity);
  }

  cancel(id: string): boolean {
    return this.#endAt(id, 0);
  }

  setNight(type: string, night: number, rule: Stub.NightRule): void {
    this.#rules.set(`${night} ${type}`, rule);
  }

  #restriction(type: string, from: number, to: number): Stub.Refusal | undefined {
    const { closedToArrival = false, minStay = 1 } = this.#rules.get(`${from} ${type}`) ?? {};
    if ((from + 1) * DAY_MS <= this.#now() || closedToArrival) return "closed";
    return to - from < minStay ? "too-short" : undefined;
  }

  #endAt(id: string, endMs: number): boolean {
    const stay = this.#stays[Number(id) - 1];
    if (stay === undefined || stay.endMs <= this.#now()) return false;
    stay.endMs = endMs;
    return true;
  }

  #now(): number {
    return (this.#latestMs = Math.max(this.#latestMs, this.#options.clock.now()));
  }
}
