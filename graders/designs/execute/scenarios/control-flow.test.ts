import { expect, test } from "vitest";
import { HOLD, outcomesOf, SEAT } from "../../../fixtures/ticket-design.ts";
import {
  FREE,
  inTransaction,
  KEY,
  lines,
  redisHold,
  sweeper,
} from "../../../fixtures/ticket-parts.ts";

const PASSED = { sameSeat: "passed", holdEnds: "passed" };
const COUNT_TRY = "API->>Redis: n = INCR tries:{userId}";
const RETRY_ONCE = "Note over API: retry if n = 1";

test("a retry rolls back, so it does not find the seat taken by its own first attempt", () => {
  const reserve = inTransaction("BEGIN", HOLD, COUNT_TRY, RETRY_ONCE);
  expect(outcomesOf({ boxes: "| Redis | Redis |", reserve })).toEqual(PASSED);
});

test("a retry forgets the keys that its first attempt watched", () => {
  const design = redisHold(
    COUNT_TRY,
    "API->>Redis: WATCH tries:{userId}",
    RETRY_ONCE,
    "API->>Redis: MULTI",
    `API->>Redis: SET ${KEY} {userId} NX EX 600`,
    "API->>Redis: EXEC",
  );
  expect(outcomesOf(design)).toEqual(PASSED);
});

test("a job that gives up a row rolls back that row's transaction, and goes on", () => {
  const job = lines(
    "loop every 1m",
    "Sweeper->>DB: SELECT event_id, seat_id FROM seats WHERE status = 'held'",
    "loop each row",
    "Sweeper->>DB: BEGIN",
    `Sweeper->>DB: ${FREE} WHERE ${SEAT} AND status = 'blocked'`,
    "Sweeper->>DB: COMMIT",
    "end",
    `Sweeper->>DB: ${FREE} WHERE status = 'held' AND held_until < now()`,
    "end",
  );
  expect(outcomesOf({ ...sweeper("1m"), jobs: [job] })).toEqual(PASSED);
});
