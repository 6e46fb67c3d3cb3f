import { describe, expect, test } from "vitest";
import {
  HOLD,
  IS_FREE,
  outcomesOf,
  paidWith,
  SEAT,
  SEATS,
  SELL,
  TAKE,
  type TicketDesign,
} from "../../../fixtures/ticket-design.ts";
import {
  BLIND_HOLD,
  claimRow,
  delayedRelease,
  FREE,
  inTransaction,
  KEY,
  lines,
  mutex,
  owned,
  READ,
  redisHold,
  STOP_IF_TAKEN,
  sweeper,
  withVersion,
} from "../../../fixtures/ticket-parts.ts";

describe("a correct design passes both challenges", () => {
  test.each<[string, TicketDesign]>([
    ["a conditional update", {}],
    ["a conditional update on MySQL", { store: "MySQL" }],
    ["a conditional update on a database without a product", { store: "sql" }],
    ["a conditional update on DynamoDB", { store: "DynamoDB" }],
    [
      "a lightweight transaction on Cassandra",
      {
        store: "Cassandra",
        ...sweeper(
          "30s",
          "update seats set status to free only if status is held and held_until is before now",
        ),
        reserve: `API->>DB: UPDATE seats SET ${TAKE} WHERE ${SEAT} IF status = 'free'`,
        buy: paidWith(
          `API->>DB: UPDATE seats SET status = 'sold' WHERE ${SEAT} IF status = 'held' AND holder = :userId`,
        ),
      },
    ],
    [
      "plain verbs with values",
      {
        reserve:
          "API->>DB: update seats set status to held, holder to :userId, held_until to now + 10 min where seat_id = :seatId only if status is free or (status is held and held_until is before now)",
      },
    ],
    ["a list of seats", { reserve: HOLD.replace("seat_id = :seatId", "seat_id IN (:seatIds)") }],
    [
      "a list of seats whose count is checked",
      {
        reserve: inTransaction(
          "BEGIN",
          HOLD.replace("seat_id = :seatId", "seat_id = ANY(:seatIds)"),
          "Note over API: stop unless rows = count(:seatIds)",
        ),
      },
    ],
    ["a loop over the seats", { reserve: inTransaction("BEGIN", "loop each seat", HOLD, "end") }],
    [
      "a row lock",
      { reserve: inTransaction("BEGIN", `${READ} FOR UPDATE`, STOP_IF_TAKEN, BLIND_HOLD) },
    ],
    [
      "a row lock on MySQL",
      {
        store: "MySQL",
        reserve: inTransaction(
          "START TRANSACTION",
          `${READ} FOR UPDATE`,
          STOP_IF_TAKEN,
          BLIND_HOLD,
        ),
      },
    ],
    [
      "a lock in plain words",
      {
        reserve: lines(`API->>DB: read seats where ${SEAT} with a lock`, STOP_IF_TAKEN, BLIND_HOLD),
      },
    ],
    [
      "repeatable read on PostgreSQL",
      {
        reserve: inTransaction(
          "BEGIN ISOLATION LEVEL REPEATABLE READ",
          READ,
          STOP_IF_TAKEN,
          BLIND_HOLD,
        ),
      },
    ],
    ["a version column", withVersion(", version = version + 1")],
    [
      "the best free seat, skipping locked ones",
      {
        setup: "start: seats(event_id = :eventId, seat_id = :seatId, status = 'free')",
        reserve: inTransaction(
          "BEGIN",
          `API->>DB: SELECT seat_id AS best FROM seats WHERE event_id = :eventId AND ${IS_FREE} LIMIT 1 FOR UPDATE SKIP LOCKED, and stop if no row`,
          BLIND_HOLD.replace(":seatId", ":best"),
        ),
      },
    ],
    [
      "branches with status codes",
      {
        reserve: inTransaction(
          "BEGIN",
          HOLD,
          "alt no row changed",
          "API->>DB: ROLLBACK",
          "API-->>Fan: 409",
          "else",
          "API-->>Fan: 201",
          "end",
        ),
      },
    ],
    [
      "a refusal with the status 400",
      {
        reserve: lines(
          HOLD,
          "alt no row changed",
          "API-->>Fan: 400",
          "else",
          "API-->>Fan: 201",
          "end",
        ),
      },
    ],
    ["a sweeper", sweeper("30s", `${FREE} WHERE status = 'held' AND held_until < now()`)],
    [
      "a sweeper that works row by row",
      sweeper(
        "1m",
        "SELECT event_id, seat_id FROM seats WHERE status = 'held' AND held_until < now()",
        `${FREE} WHERE ${SEAT} AND status = 'held' AND held_until < now()`,
      ),
    ],
    [
      "a delayed message that ends the hold",
      delayedRelease(" AND status = 'held' AND holder = :userId"),
    ],
    [
      "a sweeper beside another job in one diagram",
      {
        ...sweeper("30s"),
        jobs: [
          lines(
            "loop every 1h",
            "Sweeper->>Provider: call Provider",
            "end",
            "loop every 30s",
            `Sweeper->>DB: ${FREE} WHERE status = 'held' AND held_until < :now`,
            "end",
          ),
        ],
      },
    ],
    [
      "a release that runs only after a failure",
      redisHold(
        `API->>Redis: SET ${KEY} {userId} NX EX 600`,
        `API->>Redis: DEL ${KEY}, after a failure`,
      ),
    ],
    [
      "a sale that asks whether the hold exists",
      {
        buy: paidWith(
          inTransaction(
            "BEGIN",
            `${READ} FOR UPDATE`,
            `API->>DB: SELECT EXISTS (SELECT 1 FROM seats WHERE ${SEAT} AND holder = :userId), and stop unless result`,
            `API->>DB: UPDATE seats SET status = 'sold' WHERE ${SEAT}`,
          ),
        ),
      },
    ],
    ["a row for each claim", claimRow("paid = false AND expires_at < now()")],
    [
      "an upsert",
      {
        ...claimRow(""),
        reserve:
          "API->>DB: INSERT INTO reservations (event_id, seat_id, user_id, expires_at, paid) VALUES (:eventId, :seatId, :userId, now() + :holdTime, false) ON CONFLICT (event_id, seat_id) DO UPDATE SET user_id = excluded.user_id, expires_at = excluded.expires_at WHERE reservations.expires_at < now() AND NOT reservations.paid",
      },
    ],
    ["a hold in Redis", redisHold(`API->>Redis: SET ${KEY} {userId} NX EX {holdTime}`)],
    [
      "a hold in Redis without braces",
      redisHold("API->>Redis: SET reservations:eventId:seatId userId NX PX 600000"),
    ],
    [
      "an atomic script",
      redisHold(
        "critical atomic script",
        `API->>Redis: EXISTS ${KEY}, and stop if result = 1`,
        `API->>Redis: SET ${KEY} {userId} EX 600`,
        "end",
      ),
    ],
    [
      "an atomic script with PEXPIRE",
      redisHold(
        "critical atomic script",
        `API->>Redis: SETNX ${KEY} {userId}`,
        `API->>Redis: PEXPIRE ${KEY} {holdTime}`,
        "end",
      ),
    ],
    [
      "a Lua script",
      redisHold(
        `API->>Redis: EVAL "if redis.call('exists', KEYS[1]) == 1 then return 0 end redis.call('set', KEYS[1], ARGV[1], 'EX', 600) return 1" 1 ${KEY} {userId}, and stop if result = 0`,
      ),
    ],
    [
      "WATCH and MULTI",
      redisHold(
        `API->>Redis: WATCH ${KEY}`,
        `API->>Redis: GET ${KEY}, and stop if result is not nil`,
        "API->>Redis: MULTI",
        `API->>Redis: SET ${KEY} {userId} EX 600`,
        "API->>Redis: EXEC",
      ),
    ],
    ["a Redis lock around a read and a write", mutex("lock:{seatId}")],
    ["one owner for each seat", owned("seatID")],
    [
      "a charge that is refunded",
      {
        buy: lines(
          "API->>DB: write bookings",
          "API->>Provider: charge",
          SELL,
          "opt no row changed",
          "API->>Provider: refund",
          "API-->>Fan: 410",
          "end",
        ),
      },
    ],
    [
      "a hold's ID that the store generates",
      {
        tables: `${SEATS}\nreservations(id pk, user_id)`,
        reserve: lines(
          "API->>DB: INSERT INTO reservations (user_id) VALUES (:userId) RETURNING id AS holdId",
          HOLD,
        ),
        buy: lines(
          "API->>DB: SELECT user_id FROM reservations WHERE id = :holdId, and stop unless user_id = :userId",
          paidWith(SELL),
        ),
      },
    ],
    [
      "names of the user's own",
      {
        setup: "let :fan = :userId\n\nlet :booking = new id\n\nstart: seats(status = 'free')",
        reserve: HOLD.replace(":userId", ":booking"),
        buy: paidWith(SELL.replace(":userId", ":booking")),
      },
    ],
  ])("%s", (_, design) => {
    expect(outcomesOf(design)).toEqual({ sameSeat: "passed", holdEnds: "passed" });
  });
});
