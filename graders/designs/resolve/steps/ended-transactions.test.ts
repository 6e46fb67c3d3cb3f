import { expect, test } from "vitest";
import { blockingFindings } from "../../../fixtures/blocking-findings.ts";

const DB = "Payment service->>Payments DB:";
const PAID = `${DB} UPDATE payments SET status = 'paid' WHERE paymentID = :paymentId AND status = 'pending'`;
const POST = `${DB} INSERT INTO ledger (paymentID, accountID) VALUES (:paymentId, 'seller')`;
const JOINED = `${POST}, in the previous transaction`;
const [BEGIN, COMMIT] = [`${DB} BEGIN`, `${DB} COMMIT`];
const NOTE = `${DB} INSERT INTO receipts (paymentID) VALUES (:paymentId)`;
const EARLY_COMMIT = ["opt no row changed", COMMIT, "Payment service-->>Checkout: 200", "end"];

test.each([
  ["before the COMMIT", [BEGIN, PAID, POST, COMMIT], false],
  ["joined by a phrase alone", [PAID, JOINED], false],
  ["after a branch that commits early", [BEGIN, PAID, ...EARLY_COMMIT, POST, COMMIT], false],
  [
    "in a later transaction with the status",
    [BEGIN, NOTE, COMMIT, BEGIN, PAID, POST, COMMIT],
    false,
  ],
  ["joined to a write after the COMMIT", [BEGIN, PAID, COMMIT, NOTE, JOINED], true],
  ["as the second of the next transaction", [BEGIN, PAID, COMMIT, BEGIN, NOTE, POST, COMMIT], true],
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
