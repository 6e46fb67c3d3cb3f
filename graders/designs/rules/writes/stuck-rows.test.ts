import { expect, test } from "vitest";
import { findingsAt, judgeChanged } from "../../../fixtures/design-sheet.ts";

const PAY = "UPDATE seats SET status = 'paying' WHERE seatID IN (:seatIds) AND status = 'held'";
const BOOK = `INSERT INTO bookings (bookingID, status, idempotencyKey) VALUES (:holdId, 'pending', :idempotencyKey)`;
const SELL = "UPDATE seats SET status = 'sold' WHERE seatID IN (:seatIds) AND status = 'paying'";
const CLOSE = "UPDATE bookings SET status = 'paid' WHERE bookingID = :holdId";
const FREE = "UPDATE seats SET status = 'free' WHERE status = 'paying' AND heldUntil < now()";

test.for([
  ["the seats first", [PAY, BOOK], "held", ["row-stuck"]],
  ["the booking first", [BOOK, PAY], "held", []],
  ["one transaction", [`${PAY} + ${BOOK}`], "held", []],
  ["BEGIN and COMMIT", ["BEGIN", PAY, BOOK, "COMMIT"], "held", []],
  ["a job that frees the seats", [PAY, BOOK], "paying", []],
  ["a reconciler that then frees the seats", [PAY, BOOK], "held", [], FREE],
] as const)("a crash while seats are being paid for, with %s", ([, writes, freed, rules, last]) => {
  const buy = `sequenceDiagram
    Fan->>Gateway: buy
    Gateway->>Booking service: buy
    ${writes.map((it) => `Booking service->>Booking DB: ${it}`).join("\n")}
    Booking service->>Provider: charge with the client's idempotency key
    Booking service->>Booking DB: ${SELL} + ${CLOSE}`;
  const reserve = `sequenceDiagram
    Fan->>Gateway: reserve
    Gateway->>Booking service: reserve
    Booking service->>Booking DB: UPDATE seats SET status = 'held', heldUntil = now() + :holdTime WHERE seatID IN (:seatIds) AND (status = 'free' OR (status = 'held' AND heldUntil < now()))`;
  const jobs = `sequenceDiagram
    loop every 1s
      Map builder->>Booking DB: read seats
      Map builder->>Map cache: write maps
    end
    loop every 1m
      Admitter->>Booking DB: UPDATE seats SET status = 'free' WHERE status = '${freed}' AND heldUntil < now()
    end
    loop every 5m
      Reconciler->>Booking DB: read bookings where status = 'pending'
      Reconciler->>Provider: call as a read-only query
      Reconciler->>Booking DB: ${SELL} + ${CLOSE}
      ${last === undefined ? "" : `Reconciler->>Booking DB: ${last}`}
    end`;
  const verdict = judgeChanged("ticket-booking", { requests: { buy, reserve }, jobs });
  expect(findingsAt(verdict, "crash").map(({ rule }) => rule)).toEqual(rules);
});
