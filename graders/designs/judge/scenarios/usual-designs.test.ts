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

const REDIS = "| Redis | Redis |";
const KEY = "reservations:{eventId}:{seatId}";
const BLIND_HOLD = `API->>DB: UPDATE seats SET ${TAKE} WHERE ${SEAT}`;
const STOP_IF_TAKEN =
  "Note over API: stop if status = 'sold' OR (status = 'held' AND held_until >= now())";
const READ = `API->>DB: SELECT status, held_until, version FROM seats WHERE ${SEAT}`;
const SELL_ONCE = `API->>DB: UPDATE seats SET status = 'sold' WHERE ${SEAT} AND status = 'free'`;
const HOLDS = `${SEATS}\nreservations(event_id pk, seat_id pk, user_id, expires_at, paid)`;
const HOLD_IF_FREE = `API->>DB: UPDATE seats SET ${TAKE} WHERE ${SEAT} AND status = 'free'`;
const FREE = "UPDATE seats SET status = 'free'";

/** A sale that takes no part in a design's locking is safe only until the deadline. */
const SELL_IN_TIME = paidWith(`${SELL} AND held_until >= now()`);

const lines = (...steps: string[]) => steps.join("\n");
const inTransaction = (begin: string, ...steps: string[]) =>
  lines(`API->>DB: ${begin}`, ...steps, "API->>DB: COMMIT");
const sweeper = (period: string, ...steps: string[]): TicketDesign => ({
  boxes: "| Sweeper | worker |",
  reserve: HOLD_IF_FREE,
  jobs: [lines(`loop every ${period}`, ...steps.map((it) => `Sweeper->>DB: ${it}`), "end")],
});
const redisHold = (...reserve: string[]): TicketDesign => ({
  boxes: REDIS,
  reserve: lines(...reserve),
  buy: lines(`API->>Redis: GET ${KEY}, and stop unless result = :userId`, paidWith(SELL_ONCE)),
});
const delayedRelease = (condition: string): TicketDesign => ({
  boxes: "| Timers | SQS |\n| Releaser | worker |",
  reserve: lines("API->>Timers: send after 10m", HOLD_IF_FREE, "API-->>Fan: 201"),
  jobs: [lines("Timers-)Releaser: deliver", `Releaser->>DB: ${FREE} WHERE ${SEAT}${condition}`)],
});
const owned = (route: string): TicketDesign => ({
  boxes: "| Seller | service |",
  buy: SELL_IN_TIME,
  reserve: lines(
    `API->>Seller: reserve, routed by ${route}`,
    READ,
    STOP_IF_TAKEN,
    `${BLIND_HOLD} as the single writer`,
  ).replaceAll("API->>DB", "Seller->>DB"),
});
const claimRow = (cleanup: string): TicketDesign => ({
  tables: HOLDS,
  setup: "",
  reserve: inTransaction(
    "BEGIN",
    `API->>DB: DELETE FROM reservations WHERE ${SEAT} AND ${cleanup}, and go on`,
    "API->>DB: INSERT INTO reservations (event_id, seat_id, user_id, expires_at, paid) VALUES (?, ?, ?, now() + interval '10 minutes', false)",
  ),
  buy: paidWith(
    `API->>DB: UPDATE reservations SET paid = true WHERE ${SEAT} AND user_id = :userId`,
  ),
});
const withVersion = (bump: string): TicketDesign => ({
  setup: "start: seats(status = 'free', version = 0)",
  buy: SELL_IN_TIME,
  reserve: lines(
    READ,
    STOP_IF_TAKEN,
    `API->>DB: UPDATE seats SET ${TAKE}${bump} WHERE ${SEAT} AND version = :version`,
  ),
});
const mutex = (key: string): TicketDesign => ({
  boxes: REDIS,
  buy: SELL_IN_TIME,
  reserve: lines(
    `API->>Redis: SET ${key} :token NX EX 30`,
    READ,
    STOP_IF_TAKEN,
    BLIND_HOLD,
    `API->>Redis: DEL ${key}`,
  ),
});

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

describe("two fans get one seat", () => {
  test.each<[string, TicketDesign]>([
    ["an inverted deadline", { reserve: HOLD.replace("< now()", "> now()") }],
    ["no condition", { reserve: BLIND_HOLD }],
    ["a read, a check and a write", { reserve: lines(READ, STOP_IF_TAKEN, BLIND_HOLD) }],
    [
      "a transaction without a lock",
      { reserve: inTransaction("BEGIN", READ, STOP_IF_TAKEN, BLIND_HOLD) },
    ],
    [
      "a lock without a transaction",
      { reserve: lines(`${READ} FOR UPDATE`, STOP_IF_TAKEN, BLIND_HOLD) },
    ],
    [
      "a commit before the write",
      { reserve: lines(inTransaction("BEGIN", `${READ} FOR UPDATE`, STOP_IF_TAKEN), BLIND_HOLD) },
    ],
    [
      "repeatable read on MySQL",
      {
        store: "MySQL",
        reserve: inTransaction("START TRANSACTION", READ, STOP_IF_TAKEN, BLIND_HOLD),
      },
    ],
    ["a version that is never raised", withVersion("")],
    ["a miss that is ignored", { reserve: `${HOLD}, and go on` }],
    ["a key with the user in it", redisHold(`API->>Redis: SET ${KEY}:{userId} {userId} NX EX 600`)],
    [
      "GET and then SET",
      redisHold(
        `API->>Redis: GET ${KEY}, and stop if result is not nil`,
        `API->>Redis: SET ${KEY} {userId} EX 600`,
      ),
    ],
    [
      "MULTI without WATCH",
      redisHold(
        `API->>Redis: GET ${KEY}, and stop if result is not nil`,
        "API->>Redis: MULTI",
        `API->>Redis: SET ${KEY} {userId} EX 600`,
        "API->>Redis: EXEC",
      ),
    ],
    ["a lock on the user", mutex("lock:{userId}")],
    ["one owner for each user", owned("userID")],
  ])("%s", (_, design) => {
    expect(outcomesOf(design)["sameSeat"]).toBe("Both get it");
  });
});

test.each<[string, TicketDesign, string, string]>([
  [
    "swapped branches",
    {
      reserve: lines(
        "API->>DB: BEGIN",
        HOLD,
        "alt no row changed",
        "API->>DB: COMMIT",
        "else",
        "API->>DB: ROLLBACK",
        "end",
      ),
    },
    "sameSeat",
    "Nobody gets it",
  ],
  [
    "a hold that lasts a minute",
    { reserve: HOLD.replace(":holdTime", "interval '1 minute'") },
    "sameSeat",
    "Both hold it",
  ],
  [
    "a key without the seat",
    redisHold("API->>Redis: SET reservations:{eventId} {userId} NX EX 600"),
    "sameSeat",
    "A fan does not get a free seat",
  ],
  [
    "a list of which one seat is enough",
    {
      reserve: `${HOLD.replace("seat_id = :seatId", "seat_id IN (:seatIds)")}\nNote over API: stop if rows = 0`,
    },
    "sameSeat",
    "Both are promised 14D",
  ],
  ["a hold that nothing ends", { reserve: HOLD_IF_FREE }, "holdEnds", "The seat stays held"],
  [
    "a sweeper that runs once an hour",
    sweeper("1h", `${FREE} WHERE status = 'held' AND held_until < now()`),
    "holdEnds",
    "The seat stays held",
  ],
  [
    "a sweeper that frees sold seats",
    sweeper("30s", `${FREE} WHERE held_until < now()`),
    "holdEnds",
    "The seat is sold twice",
  ],
  [
    "a sweeper that does not check again",
    sweeper(
      "1m",
      "SELECT event_id, seat_id FROM seats WHERE status = 'held' AND held_until < now()",
      `${FREE} WHERE ${SEAT}`,
    ),
    "holdEnds",
    "The seat is sold twice",
  ],
  [
    "a delayed message that frees a sold seat",
    delayedRelease(""),
    "holdEnds",
    "The seat is sold twice",
  ],
  [
    "a deadline that also ends a sale",
    {
      reserve: `API->>DB: UPDATE seats SET ${TAKE} WHERE ${SEAT} AND (status = 'free' OR held_until < now())`,
    },
    "holdEnds",
    "The seat is sold twice",
  ],
  [
    "a paid claim that is deleted",
    claimRow("expires_at < now()"),
    "holdEnds",
    "The seat is sold twice",
  ],
  [
    "a sale of another fan's hold",
    { buy: paidWith(SELL.replace(" AND holder = :userId", "")) },
    "holdEnds",
    "Ana buys the seat that Ben holds",
  ],
  [
    "a check before the payment only",
    {
      buy: lines(
        `API->>DB: SELECT holder FROM seats WHERE ${SEAT}, and stop unless holder = :userId`,
        paidWith(`API->>DB: UPDATE seats SET status = 'sold' WHERE ${SEAT}`),
      ),
    },
    "holdEnds",
    "The seat is sold twice",
  ],
  [
    "a sale that does not raise the version",
    { ...withVersion(", version = version + 1"), buy: paidWith(SELL) },
    "holdEnds",
    "The seat is sold twice",
  ],
  [
    "a charge that is kept",
    { buy: lines("API->>DB: write bookings", "API->>Provider: charge", SELL) },
    "holdEnds",
    "Ana is charged, and gets no seat",
  ],
  [
    "SETNX and then EXPIRE",
    redisHold(`API->>Redis: SETNX ${KEY} {userId}`, `API->>Redis: EXPIRE ${KEY} 600`),
    "holdEnds",
    "The seat stays held",
  ],
])("%s fails for its own bug", (_, design, challenge, got) => {
  expect(outcomesOf(design)[challenge]).toBe(got);
});
