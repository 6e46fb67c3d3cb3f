import { expect, test } from "vitest";
import { findingsAt, judgeChanged } from "../../../fixtures/design-sheet.ts";

const STORE = "Transcoder->>Object storage: write segments";
const SEND = "Transcoder->>Events: send";
const DELIVER = "Events-)Indexer: deliver [ack=after]";

function isTooEarly(steps: readonly string[]): boolean {
  const upload = `sequenceDiagram
    Studio->>Gateway: upload
    Gateway->>Upload service: upload
    Upload service->>Catalog DB: write titles [id=uuid, state=pending]
    Upload service-->>Studio: a signed URL
    Studio->>Object storage: write originals
    Object storage-)Jobs: relay
    Jobs-)Transcoder: deliver [ack=after]
    Transcoder->>Object storage: read originals
    Transcoder->>Transcoder: work transcode
    ${steps.join("\n")}
    Indexer->>Catalog DB: write titles [state=done]
    Indexer->>Search index: write index`;
  const verdict = judgeChanged("netflix", { requests: { upload } });
  return findingsAt(verdict, "crash").some(({ rule }) => rule === "done-too-early");
}

test.for([
  ["is sent before the work", [SEND, STORE, DELIVER], true],
  ["is sent beside the work", ["par", STORE, "and", SEND, "end", DELIVER], true],
  ["does not wait for the work", [STORE.replace("->>", "-)"), SEND, DELIVER], true],
  [
    "is sent before the work, and passes a second queue",
    [
      SEND,
      STORE,
      "Events-)Edge filler: deliver [ack=after]",
      "Edge filler->>Jobs: send",
      "Jobs-)Indexer: deliver [ack=after]",
    ],
    true,
  ],
  ["is sent after the work", [STORE, SEND, DELIVER], false],
  [
    "makes its consumer look for the work",
    [SEND, STORE, DELIVER, "Indexer->>Object storage: read segments"],
    false,
  ],
] as const)("the message that marks a title as ready %s", ([, steps, isEarly]) => {
  expect(isTooEarly(steps)).toBe(isEarly);
});

const CHARGE = "Booking service-)Provider: charge [key=caller]";
const SELL = "Booking service->>Booking DB: write seats [guard=state]";

test.for([
  ["another write", [CHARGE, SELL], true],
  ["the provider's reply", [CHARGE, SELL, "Provider-->>Booking service: paid"], false],
] as const)("a booking that is marked as paid after an unawaited charge and %s", (row) => {
  const [, steps, isEarly] = row;
  const buy = `sequenceDiagram
    Fan->>Gateway: buy
    Gateway->>Booking service: buy
    Booking service->>Booking DB: write bookings [key=caller, state=pending]
    ${steps.join("\n")}
    Booking service->>Booking DB: write bookings [state=done]`;
  const verdict = judgeChanged("ticket-booking", { requests: { buy } });
  expect(findingsAt(verdict, "crash").some(({ rule }) => rule === "done-too-early")).toBe(isEarly);
});
