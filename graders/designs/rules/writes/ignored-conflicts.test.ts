import { expect, test } from "vitest";
import { type WriteCase, writeFindings } from "../../../fixtures/write-findings.ts";

const OFFER = "write assignments [guard=state";
const ACCEPT = "write assignments [guard=state] + write trips [";
const PUSH =
  "Matcher-)Socket servers: [route=registry] offer, to the driver's server\n  Socket servers-)Driver: push [] the offer";
const REVIEW = "write reviews [key=row";
const RATING = "write ratings [mode=add";
const ATTEMPT = "write attempts [key=caller";
const KEYLESS_TWEET: [string, string] = ["id=snowflake, key=row", "id=snowflake, key=none"];
const CHARGE = "write payments [key=row, state=pending";
const KEYLESS_CALL: [string, string] = ["call [key=row] charge", "call [key=none] charge"];

function goOnAt(step: string): [string, string] {
  return [step, `${step}, onConflict=continue`];
}

test.for<WriteCase>([
  ["the loser offers the ride too", "uber", [goOnAt(OFFER)], ["lost-update"]],
  [
    "the loser writes the rest of its transaction",
    "uber",
    [[ACCEPT, ACCEPT.replace("state", "state, onConflict=continue")]],
    ["lost-update"],
  ],
  [
    "the offer is in a branch",
    "uber",
    [goOnAt(OFFER), [PUSH, `opt [] the driver was free\n${PUSH}\nend`]],
    [],
  ],
  [
    "the loser records its loss",
    "ticket-booking",
    [
      [
        "write seats [guard=state] + write bookings []",
        "write seats [guard=state, onConflict=continue] + write bookings []",
      ],
    ],
    [],
  ],
  [
    "a release finds the driver free already",
    "uber",
    [
      [
        "write trips + write assignments + write outbox",
        "write assignments [guard=state, onConflict=continue] + write trips + write outbox",
      ],
    ],
    [],
  ],
  ["the later step has a key of its own", "twitter", [], []],
  [
    "a silent record before a write without a key is asked about",
    "twitter",
    [[`${ATTEMPT}, onConflict=continue`, ATTEMPT], KEYLESS_TWEET],
    ["ask-duplicate-stops?"],
  ],
  ["a record that goes on covers no other write", "twitter", [KEYLESS_TWEET], ["written-twice"]],
  [
    "an increment follows a duplicate",
    "proximity-service",
    [goOnAt(REVIEW), [RATING, `${RATING}, key=none`]],
    ["written-twice"],
  ],
  ["the increment's key is not stated", "proximity-service", [goOnAt(REVIEW)], ["ask-attribute?"]],
  ["a call follows a duplicate", "uber", [KEYLESS_CALL], ["called-twice"]],
  [
    "a stop loses that call instead of repeating it",
    "uber",
    [[`${CHARGE}, onConflict=continue`, `${CHARGE}, onConflict=stop`], KEYLESS_CALL],
    ["dual-write"],
  ],
])("%s", ([, slug, edits, expected]) => {
  expect(writeFindings(slug, edits)).toEqual(expected);
});
