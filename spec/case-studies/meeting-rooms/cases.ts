/** Worked cases for `meeting-rooms`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/meeting-rooms/stub.ts";

export function searchCases({ MeetingRooms }: Pick<typeof Stub, "MeetingRooms">): WorkedCases {
  return {
    "ana has the only room for 12,000 meetings of a minute, each followed by a free minute": () => {
      const office = new MeetingRooms([{ id: "a", seats: 1 }]);
      for (const i of upTo(12_000)) office.book(2 * i, 2 * i + 1, ["ana"]);
      for (const person of ["ana", "ben"])
        equal(
          office.nextSlot(2, [person], 0)?.from,
          23_999,
          `the start of ${person}'s next 2 minutes`,
        );
      equal(office.agenda("ana").length, 12_000, "meetings in ana's agenda");
    },
    "ana has the only room for one long meeting from minute 0": () => {
      for (const to of [20_000, 600_000]) {
        const office = new MeetingRooms([{ id: "a", seats: 1 }]);
        office.book(0, to, ["ana"]);
        for (const person of ["ana", "ben"])
          equal(
            office.nextSlot(1, [person], 0)?.from,
            to,
            `the start of ${person}'s next slot behind ${to} minutes`,
          );
      }
    },
  };
}

export function idCases({ MeetingRooms }: Pick<typeof Stub, "MeetingRooms">): WorkedCases {
  return {
    "strings that only resemble the ID of the one booking cancel nothing": () => {
      const office = new MeetingRooms([{ id: "a", seats: 1 }]);
      const id = office.book(0, 1, ["ana"])?.id;
      for (const other of [`0${id}`, `${id}-x`, `${id} `])
        equal(office.cancel(other), false, `cancel("${other}")`);
    },
  };
}
