import { expect, test } from "vitest";
import { gradeEdited } from "../../fixtures/design-sheet.ts";

test.for([
  ["the primary key", ":idempotencyKey, :userId", []],
  ["a column that is not unique", ":bookingId, :idempotencyKey", ["written-twice"]],
] as const)("an insert that puts the client's key into %s", ([, values, rules]) => {
  const insert = `INSERT INTO bookings (bookingID, guestID) VALUES (${values})`;
  const edits: [string, string][] = [
    [", idempotencyKey unique)", ")"],
    ["write bookings [key=caller]", insert],
  ];
  const { design } = gradeEdited("hotel-booking", { edits }, { skipsIncidents: true });
  const { faults } = design!.checks.find(({ id }) => id === "retry")!;
  expect(faults.map(({ rule, assumes }) => assumes?.breaks?.rule ?? rule)).toEqual(rules);
});
