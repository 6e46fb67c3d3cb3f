/** Properties of `meeting-rooms`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/meeting-rooms/stub.ts";
import { searchCases, idCases } from "./cases.ts";
import { choices, crowded, mixed, oddNames, searches, touching } from "./inputs.ts";
import { NaiveOffice } from "./model.ts";
import { openOffice, type Setup } from "./player.ts";

defineSpec<typeof Stub>("meeting-rooms", ({ MeetingRooms }, check) => {
  const likeNaive = system({ MeetingRooms }, (it, setup: Setup) =>
    openOffice(it.MeetingRooms, setup),
  ).against({ MeetingRooms: NaiveOffice });

  check.model(
    "never-double-booked",
    {
      claim: "no room or person is in two meetings at once, and agendas list what was booked",
      rule: [2, 5, 6],
      points: 20,
      runs: 50,
      cases: idCases({ MeetingRooms }),
    },
    crowded,
    likeNaive,
  );

  check.model(
    "touching",
    {
      claim: "meetings collide exactly when they share a minute",
      rule: [1, 2],
      points: 15,
      runs: 30,
    },
    touching,
    likeNaive,
  );

  check.model(
    "room-choice",
    {
      claim: "a meeting gets the smallest room, then the one used most recently",
      rule: [3, 4],
      points: 15,
      runs: 40,
    },
    choices,
    likeNaive,
  );

  check.model(
    "next-slot",
    {
      claim: "nextSlot finds the first minute at which book would succeed",
      rule: 7,
      points: 25,
      runs: 50,
      cases: searchCases({ MeetingRooms }),
    },
    searches,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every answer matches a plain list of all bookings",
      rule: [2, 5, 6, 7],
      points: 16,
      runs: 40,
      swarmRuns: 100,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "odd-names",
    { claim: "any name works, even a room's", rule: 8, points: 3, runs: 20, polish: true },
    oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change an office", rule: 8, points: 3, runs: 15, polish: true },
    mixed,
    system({ MeetingRooms }, (it, setup: Setup) =>
      openOffice(it.MeetingRooms, setup, Object.freeze),
    ),
  );

  const room = { id: "a", seats: 2 };
  const badGroups = [[], ["ana", ""], ["ana", "ana"], ["ana", "ben", "ana"]];
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 9, points: 3, polish: true },
    {
      given: () => new MeetingRooms([room]),
      unchanged: (office) => [office.agenda("ana"), office.nextSlot(5, ["ben"], 0)],
      RangeError: [
        ...notIntegersIn(0, 9).map((from) => call("book", from, 10, ["ana"])),
        ...notIntegersIn(1, 1e9).map((to) => call("book", 0, to, ["ana"])),
        call("book", 5, 4, ["ana"]),
        ...badGroups.flatMap((people) => [
          call("book", 0, 10, people),
          call("nextSlot", 10, people, 0),
        ]),
        ...notIntegersIn(1, 1e9).map((minutes) => call("nextSlot", minutes, ["ana"], 0)),
        ...notIntegersIn(0, 1e9).map((notBefore) => call("nextSlot", 10, ["ana"], notBefore)),
        call("nextSlot", 0, ["ana", "ben", "cy"], 0),
      ],
    },
    {
      given: () => ({ MeetingRooms }),
      RangeError: [
        ...notIntegersIn(1, 10_000).map((seats) => [room, { id: "b", seats }]),
        [{ ...room, id: "" }],
        [room, { ...room, seats: 3 }],
      ].map((rooms) => construct("MeetingRooms", rooms)),
    },
  );
});
