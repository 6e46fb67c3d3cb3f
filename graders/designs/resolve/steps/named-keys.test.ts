import { expect, test } from "vitest";
import { gradeEdited, judgeChanged } from "../../../fixtures/design-sheet.ts";

// The seats have the primary key (eventID, seatID), and a job copies the events to a search index.
test.for([
  ["bookingID", []],
  ["idempotencyKey", []],
  ["eventID", ["confirm-key"]],
] as const)("a payment with idempotency key %s", ([column, rules]) => {
  const { design } = gradeEdited("ticket-booking", {
    edits: [["call [key=row, timeout=2s] capture", `call [key=by:${column}, timeout=2s] capture`]],
  });
  expect(design!.questions.map(({ rule }) => rule)).toEqual(rules);
});

test.for([
  ["intentKey", "intentKey unique)", "intentKey", []],
  ["requestID", "requestID)\n- idempotency_keys(requestID pk, bookingID)", "requestID", []],
  ["intentKey", "intentKey unique)", "hotelID", ["confirm-key", "ask-operation-input"]],
] as const)("input %s and column %j, with idempotency key %s", ([input, column, key, rules]) => {
  const edits: [string, string][] = [
    ["{idempotencyKey,", `{${input},`],
    ["idempotencyKey unique)", column],
    ["write bookings [key=caller]", `write bookings [key=by:${key}]`],
  ];
  const { design } = gradeEdited("hotel-booking", { edits }, { skipsIncidents: true });
  expect(design!.checks.flatMap(({ faults }) => faults).map(({ rule }) => rule)).toEqual(rules);
});

const COMMENT = "only if every night has a room";

test.for([
  "we have no idempotency key in couponCode",
  "not key=by:couponCode",
  "not column=couponCode",
  "%% param=couponCode",
])("the comment %j names no idempotency key", (comment) => {
  const edits: [string, string][] = [
    ["{idempotencyKey,", "{couponCode,"],
    [COMMENT, comment],
  ];
  const { design } = gradeEdited("hotel-booking", { edits }, { skipsIncidents: true });
  const findings = design!.checks.flatMap(({ faults }) => faults);
  expect(findings.map(({ rule }) => rule)).toEqual(["ask-unshown-field"]);
});

test.for([
  ["[]", "write bookings with idempotency key intentKey []"],
  ["[]", "write bookings with the client's idempotency key in intentKey []"],
  ["[]", "bookings [key=by:intentKey]"],
  ["[key=by:roomTypeID]", "write bookings [key=by:intentKey]"],
])("the API's key is known from `write inventory %s + %s`", ([attributes, write]) => {
  const edits: [string, string][] = [
    ["{idempotencyKey,", "{intentKey,"],
    ["idempotencyKey unique)", "intentKey unique)"],
    [" + write bookings [key=caller]", ` ${attributes} + ${write}`],
  ];
  const { design } = gradeEdited("hotel-booking", { edits }, { skipsIncidents: true });
  const findings = design!.checks.flatMap(({ faults }) => faults);
  expect(design!.problems).toEqual([]);
  expect(findings.map(({ rule }) => rule)).not.toContain("ask-operation-input");
});

test.for([
  ["holdID", []],
  ["unknownID", [["key=by:idempotencyKey", "key=by:holdID", "key=none"]]],
] as const)(
  "bookings with the key (eventID, holdID), and a payment keyed by %s",
  ([key, offers]) => {
    const dataModel = `seats(eventID pk, seatID pk, status, holdID, heldUntil)
    bookings(eventID pk, holdID pk, userID, status)`;
    const buy = `sequenceDiagram
    Fan->>Booking service: buy
    Booking service->>Booking DB: write bookings + write seats
    Booking service->>Provider: charge with idempotency key ${key}`;
    const { questions } = judgeChanged("ticket-booking", { dataModel, requests: { buy } });
    const asked = questions.filter(({ rule }) => rule === "confirm-key");
    expect(asked.map(({ choices }) => choices.map(({ answer }) => answer))).toEqual(offers);
  },
);
