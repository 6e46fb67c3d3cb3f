import { expect, test } from "vitest";
import { gradeEdited } from "../../../fixtures/design-sheet.ts";
import { asksFor, fails, findingsIn } from "../../../fixtures/findings.ts";

const NEW_ID = fails("written-twice", { cause: "fresh" });

test.each([
  ["with idempotency key voucherID", asksFor("key", "ask-key-source")],
  ["with idempotency key id", NEW_ID],
  ["with idempotency key bookingID", NEW_ID],
  ["with a new key for each attempt", NEW_ID],
])("a booking that is written %s", (phrase, expected) => {
  const edits: [string, string][] = [
    ["idempotencyKey unique)", "voucherID unique)"],
    ["write bookings [key=caller]", `write bookings ${phrase} []`],
  ];
  const { design } = gradeEdited("hotel-booking", { edits }, { skipsIncidents: true });
  expect(findingsIn(design!, "retry")).toMatchObject([expected]);
});
