/** The naive office that `meeting-rooms` is compared with: one list of bookings. */
import type * as Stub from "../../../katas/case-studies/meeting-rooms/stub.ts";

export class NaiveOffice implements Stub.MeetingRooms {
  readonly #rooms: readonly Stub.Room[];
  #bookings: Stub.Booking[] = [];
  #made = 0;

  constructor(rooms: readonly Stub.Room[]) {
    this.#rooms = rooms;
  }

  book(from: number, to: number, people: readonly string[]): Stub.Booking | null {
    const room = this.#choose(from, to, people);
    if (room === undefined) return null;
    this.#bookings.push({ id: String((this.#made += 1)), room, from, to, people: [...people] });
    return this.#bookings.at(-1)!;
  }

  cancel(id: string): boolean {
    const before = this.#bookings.length;
    this.#bookings = this.#bookings.filter((booking) => booking.id !== id);
    return this.#bookings.length < before;
  }

  agenda(person: string): Stub.Booking[] {
    return this.#bookings
      .filter(({ people }) => people.includes(person))
      .sort((a, b) => a.from - b.from);
  }

  nextSlot(minutes: number, people: readonly string[], notBefore: number): Stub.Slot | null {
    // Nothing becomes free except when a meeting ends.
    const ends = this.#bookings.map(({ to }) => to).filter((to) => to > notBefore);
    for (const from of [notBefore, ...ends.sort((a, b) => a - b)]) {
      const room = this.#choose(from, from + minutes, people);
      if (room !== undefined) return { room, from, to: from + minutes };
    }
    return null;
  }

  #choose(from: number, to: number, people: readonly string[]): string | undefined {
    const clashes = this.#bookings.filter((it) => it.from < to && from < it.to);
    if (clashes.some((it) => it.people.some((person) => people.includes(person)))) return undefined;
    const lastEnd = ({ id }: Stub.Room): number =>
      Math.max(
        0,
        ...this.#bookings.filter((it) => it.room === id && it.to <= from).map((it) => it.to),
      );
    return this.#rooms
      .filter(({ id, seats }) => seats >= people.length && !clashes.some(({ room }) => room === id))
      .sort((a, b) => a.seats - b.seats || lastEnd(b) - lastEnd(a))[0]?.id;
  }
}
