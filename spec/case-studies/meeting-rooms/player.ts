/** Opens an office for scripts, which name bookings "#1", "#2", … in the order in which they were made. */
import { holds, stringify } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/meeting-rooms/stub.ts";

export interface Setup {
  readonly rooms: readonly Stub.Room[];
}

/** @param lend prepares each array and object before the office gets it */
export function openOffice(
  Office: typeof Stub.MeetingRooms,
  { rooms }: Setup,
  lend: <Data>(data: Data) => Data = (data) => data,
): object {
  const office = new Office(lend(rooms.map((room) => lend({ ...room }))));
  const [names, ids] = [new Map<string, string>(), new Map<string, string>()];
  const shown = ({ id, room, from, to, people }: Stub.Booking): Stub.Booking => ({
    id: names.get(id) ?? id,
    room,
    from,
    to,
    people: [...people],
  });
  return {
    bookFor(from: number, minutes: number, people: string[]): unknown {
      const booking = office.book(from, from + minutes, lend([...people]));
      if (!booking) return booking;
      const { id } = booking;
      holds(
        typeof id === "string" && !names.has(id),
        "the booking's ID",
        "a new string",
        stringify(id),
      );
      names.set(id, `#${names.size + 1}`);
      ids.set(`#${names.size}`, id);
      return shown(booking);
    },
    cancel: (name: string) => office.cancel(ids.get(name) ?? name.replace("#", "no booking ")),
    agenda: (person: string) => office.agenda(person).map(shown),
    nextSlot(minutes: number, people: string[], notBefore: number): unknown {
      const slot = office.nextSlot(minutes, lend([...people]), notBefore);
      return slot && { room: slot.room, from: slot.from, to: slot.to };
    },
  };
}
