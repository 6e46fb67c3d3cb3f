/** Properties of `room-nights`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, notIntegersIn, system } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/room-nights/stub.ts";
import { expiryCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveHotel } from "./model.ts";
import { openHotel, type Setup } from "./player.ts";

defineSpec<typeof Stub>("room-nights", ({ RoomNights }, check) => {
  const hotels = system({ RoomNights }, (it, setup: Setup, { clock }) =>
    openHotel(it.RoomNights, setup, clock),
  );
  const likeNaive = hotels.against({ RoomNights: NaiveHotel });

  check.model(
    "fullest-night",
    { claim: "a stay is as available as its fullest night", rule: [1, 2, 6], points: 15, runs: 30 },
    inputs.overlaps,
    likeNaive,
  );

  check.model(
    "never-over-the-limit",
    { claim: "rooms are taken and given back exactly once", rule: [2, 8, 9], points: 15, runs: 40 },
    inputs.races,
    likeNaive,
  );

  check.model(
    "deadline",
    {
      claim: "an unconfirmed hold ends exactly at its deadline",
      rule: [7, 8, 9],
      points: 10,
      runs: 20,
      cases: expiryCases({ RoomNights }),
    },
    inputs.deadlines,
    likeNaive,
  );

  check.model(
    "limits",
    {
      claim: "a night's limit follows its rooms and its distance",
      rule: [3, 4, 6],
      points: 15,
      runs: 50,
    },
    inputs.limits,
    likeNaive,
  );

  check.model(
    "restrictions",
    {
      claim: "only the first night's current rule restricts a stay",
      rule: [4, 5],
      points: 15,
      runs: 50,
    },
    inputs.restrictions,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every answer matches a list of all stays",
      rule: [1, 2, 3, 4, 5],
      points: 20,
      runs: 40,
    },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 10, points: 2, runs: 10, polish: true },
    inputs.backward,
    likeNaive,
  );

  check.model(
    "odd-names",
    { claim: "no type name is special", rule: 11, points: 2, runs: 15, polish: true },
    inputs.oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a hotel", rule: 11, points: 3, runs: 15, polish: true },
    inputs.restrictions,
    hotels,
  );

  const twin = { name: "twin", rooms: 2 };
  const valid = { clock: new VirtualClock(), types: [twin], holdMs: 10 };
  const badStays = [
    ["suite", 1, 2],
    ["constructor", 1, 2],
    ["twin", -1, 2],
    ["twin", 0.5, 1.5],
    ["twin", Number.NaN, 2],
    ["twin", 1e7 + 1, 1e7 + 2],
    ...notIntegersIn(2, 1_001).map((departure) => ["twin", 1, departure]),
    ["twin", 5, 4],
  ];
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 12, points: 3, polish: true },
    {
      given: () => {
        const hotel = new RoomNights(valid);
        hotel.setNight("twin", 1, { rooms: 4 });
        hotel.setNight("twin", 5, { closedToArrival: true });
        return hotel;
      },
      unchanged: (hotel) => hotel.available("twin", 1, 2),
      RangeError: [
        ...badStays.flatMap((stay) => [call("hold", ...stay), call("available", ...stay)]),
        ...notIntegersIn(1, 1e6).map((rooms) => call("hold", "twin", 1, 2, rooms)),
        call("hold", "twin", 5, 6, 0),
        call("setNight", "suite", 1, {}),
        ...notIntegersIn(0, 1e7).map((night) => call("setNight", "twin", night, {})),
        ...notIntegersIn(0, 10_000).map((rooms) => call("setNight", "twin", 1, { rooms })),
        ...notIntegersIn(1, 1_000).map((minStay) =>
          call("setNight", "twin", 1, { rooms: 3, minStay }),
        ),
      ],
    },
    {
      given: () => ({ RoomNights }),
      RangeError: [
        ...notIntegersIn(1, 1e12).map((holdMs) => ({ holdMs })),
        ...notIntegersIn(0, 10_000).map((overbookDays) => ({ overbookDays })),
        ...notIntegersIn(0, 10_000).map((rooms) => ({ types: [{ ...twin, rooms }] })),
        ...notIntegersIn(0, 100).map((overbookPercent) => ({
          types: [{ ...twin, overbookPercent }],
        })),
        { types: [{ ...twin, name: "" }] },
        { types: [twin, { ...twin, rooms: 3 }] },
      ].map((changes) => construct("RoomNights", { ...valid, ...changes })),
    },
  );
});
