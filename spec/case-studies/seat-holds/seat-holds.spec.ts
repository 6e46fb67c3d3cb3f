/** Properties of `seat-holds`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, notIntegersIn, system } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/seat-holds/stub.ts";
import { expiryCases, lookalikeCases, selloutCases, stadiumCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveMap } from "./model.ts";
import { openMap, type Setup } from "./player.ts";

defineSpec<typeof Stub>("seat-holds", ({ SeatMap }, check) => {
  const likeNaive = system({ SeatMap }, (it, setup: Setup, { clock }) =>
    openMap(it.SeatMap, { ...setup, clock }),
  ).against({ SeatMap: NaiveMap });

  check.model(
    "never-sold-twice",
    {
      claim: "no seat is in two holds or sales, however late a call",
      rule: 1,
      points: 20,
      runs: 30,
    },
    inputs.races,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every answer matches a list of all holds",
      rule: [1, 2, 4, 5],
      points: 25,
      runs: 50,
      swarmRuns: 70,
      cases: stadiumCases({ SeatMap }),
    },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "deadline",
    {
      claim: "every call sees a hold end exactly at its deadline",
      rule: [3, 5],
      points: 15,
      runs: 30,
      cases: expiryCases({ SeatMap }),
    },
    inputs.deadlines,
    likeNaive,
  );

  check.model(
    "confirm-again",
    {
      claim: "one order buys one hold, however often it is sent",
      rule: [7, 8],
      points: 15,
      runs: 30,
      cases: selloutCases({ SeatMap }),
    },
    inputs.payments,
    likeNaive,
  );

  check.model(
    "together",
    {
      claim: "a group gets the start of the shortest run that fits",
      rule: [5, 6],
      points: 15,
      runs: 40,
    },
    inputs.groups,
    likeNaive,
  );

  check.model(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 9, points: 2, runs: 10, polish: true },
    inputs.backward,
    likeNaive,
  );

  check.model(
    "odd-names",
    {
      claim: "no buyer or order ID is special",
      rule: 10,
      points: 2,
      runs: 20,
      polish: true,
      cases: lookalikeCases({ SeatMap }),
    },
    inputs.oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a map", rule: 10, points: 3, runs: 10, polish: true },
    inputs.payments,
    system({ SeatMap }, (it, setup: Setup, { clock }) =>
      openMap(it.SeatMap, { ...setup, clock }, Object.freeze),
    ),
  );

  const valid = { clock: new VirtualClock(), rows: [3, 2], holdMs: 10 };
  const [free, taken] = [
    { row: 0, seat: 0 },
    { row: 0, seat: 2 },
  ];
  const missing = [
    ...notIntegersIn(0, 1).map((row) => ({ row, seat: 0 })),
    ...notIntegersIn(0, 1).map((seat) => ({ row: 1, seat })),
    { row: 0, seat: 3 },
  ];
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 11, points: 3, polish: true },
    {
      given: () => {
        const map = new SeatMap(valid);
        map.hold("ben", [taken]);
        return map;
      },
      unchanged: (map) => [map.counts(), map.state(free)],
      RangeError: [
        call("hold", "", [free]),
        call("hold", "ana", []),
        call("hold", "ana", [free, { row: 1, seat: 1 }, { ...free }]),
        call("hold", "ana", [taken, { ...taken }]),
        ...missing.flatMap((seat) => [
          call("hold", "ana", [free, seat]),
          call("hold", "ana", [taken, seat]),
          call("state", seat),
        ]),
        call("holdTogether", "", 1),
        ...notIntegersIn(1, 1e6).map((count) => call("holdTogether", "ana", count)),
        call("confirm", "no such hold", ""),
      ],
    },
    {
      given: () => ({ SeatMap }),
      RangeError: [
        ...notIntegersIn(1, 10_000).map((length) => ({ ...valid, rows: [3, length] })),
        ...notIntegersIn(1, 1e12).map((holdMs) => ({ ...valid, holdMs })),
        ...notIntegersIn(1, 1e6)
          .filter((max) => max !== Infinity)
          .map((maxPerBuyer) => ({ ...valid, maxPerBuyer })),
      ].map((options) => construct("SeatMap", options)),
    },
  );
});
