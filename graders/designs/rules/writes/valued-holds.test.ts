import { expect, test } from "vitest";
import { gradeEdited } from "../../../fixtures/design-sheet.ts";

function rulesIn(edits: [string, string][]): string[] {
  const { checks } = gradeEdited("ticket-booking", { edits }, { skipsIncidents: true }).design!;
  return checks.flatMap(({ faults }) => faults.map(({ rule }) => rule));
}

const HOLD: [string, string] = [
  "write seats [guard=state] held by this fan, only if free or the hold has ended",
  "UPDATE seats SET status = 'held', holderID = :fan WHERE seatID = :seat AND (status = 'free' OR heldUntil < now())",
];

test.for<[string, string[]]>([
  ["status = 'held' AND holderID = :fan", []],
  ["status = 'held'", ["holder-not-compared"]],
])("a hold that takes over an expired hold is sold where %s", ([condition, expected]) => {
  const sale: [string, string] = [
    "write seats [guard=state] + write bookings [] sold, if still ours",
    `UPDATE seats SET status = 'sold' WHERE seatID = :seat AND ${condition} + write bookings`,
  ];
  expect(rulesIn([HOLD, sale])).toEqual(expected);
});
