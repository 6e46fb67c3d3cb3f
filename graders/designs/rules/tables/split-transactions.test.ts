import { expect, test } from "vitest";
import {
  BOOKINGS,
  checkOwnQuestion,
  ownCalendar,
  start,
  steps,
} from "../../../fixtures/own-calendar.ts";

test.for([
  [":toId", "", ["ask-shards-of-transaction"]],
  [":toId", " [shard=own]", ["transaction-across-shards"]],
  [":toId", " [shard=global]", []],
  [":fromId", "", []],
] as const)("a transaction writes the rows :fromId and %s%s", ([id, answer, rules]) => {
  const text = ownCalendar(
    steps(
      "API->>Rooms: BEGIN; UPDATE bookings SET balance = balance - :amount WHERE roomId = :fromId AND balance >= :amount",
      `API->>Rooms: UPDATE bookings SET balance = balance + :amount WHERE roomId = ${id}${answer}`,
      "API->>Rooms: COMMIT",
    ),
    [BOOKINGS, "bookings(roomId pk, balance)"],
    ["200/s", "100K/s"],
    [":roomId and :slot", ":fromId and :amount = 1"],
    start("bookings(balance = :justEnough)"),
  );
  const check = checkOwnQuestion(text).design.checks.find((it) => it.id === "crossShard");
  expect(check?.faults.map(({ rule }) => rule) ?? []).toEqual(rules);
});
