import { expect, test } from "vitest";
import { blockingFindings } from "../../../fixtures/blocking-findings.ts";

const DB = "Payment service->>Payments DB:";
const PAID = `${DB} UPDATE payments SET status = 'paid' WHERE paymentID = :paymentId AND status = 'pending'`;
const POST = `${DB} INSERT INTO ledger (paymentID, accountID) VALUES (:paymentId, 'seller')`;
const JOINED = `${POST}, in the previous transaction`;
const [BEGIN, COMMIT] = [`${DB} BEGIN`, `${DB} COMMIT`];

test.each([
  ["before the COMMIT", [BEGIN, PAID, POST, COMMIT], false],
  ["joined by a phrase alone", [PAID, JOINED], false],
  ["after the COMMIT", [BEGIN, PAID, COMMIT, POST], true],
  ["after the COMMIT, whatever its phrase says", [BEGIN, PAID, COMMIT, JOINED], true],
  ["after a COMMIT without a BEGIN", [PAID, COMMIT, JOINED], true],
  ["in the next transaction", [BEGIN, PAID, COMMIT, BEGIN, JOINED, COMMIT], true],
  ["after a transaction's block", ["critical transaction", PAID, "end", JOINED], true],
])("whether a crash loses a write %s", (_, steps, isLost) => {
  const pay = [
    "Checkout->>Payment service: pay",
    `${DB} INSERT INTO payments (paymentID, orderID, status) VALUES (:paymentId, :orderId, 'pending')`,
    "Payment service->>Provider: charge with idempotency key :paymentId",
    ...steps,
  ].join("\n");
  expect(blockingFindings("payments", { requests: { pay } }).includes("dual-write")).toBe(isLost);
});
