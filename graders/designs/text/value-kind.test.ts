import { expect, test } from "vitest";
import { mayStandFor } from "./value-kind.ts";

test.each([
  ["fare", "idempotency key", false],
  ["media_url", "idempotency key", false],
  ["order_id", "idempotency key", true],
  ["stamp", "idempotency key", true],
  ["status", "userID", false],
  ["author_name", "userID", true],
  ["room_type", "roomTypeID", true],
  ["paid_at", "status", true],
  ["is_paid", "status", true],
  ["request_id", "status", false],
  ["destination", "originalURL", true],
  ["amount", "quantity", true],
  ["is_blocked", "schedule", false],
])("%s may hold the %s: %s", (name, wanted, expected) => {
  expect(mayStandFor(name, wanted)).toBe(expected);
});
