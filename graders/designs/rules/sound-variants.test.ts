import { expect, test } from "vitest";
import { blockingFindings } from "../../fixtures/blocking-findings.ts";
import { gradeChanged, gradeEdited } from "../../fixtures/design-sheet.ts";

/* Correct designs that differ from our answers in ways that a rule could mistake for a flaw. */

const OPTIONS = { skipsIncidents: true };

test.for([
  ["GET /v1/payments/{orderID}", []],
  ["GET /v1/payments/{paymentID}", ["ask-lookup?"]],
] as const)("payments keyed by their order, and read by %s", ([line, findings]) => {
  const edits: [string, string][] = [
    ["payments(paymentID pk,", "payments(paymentID,"],
    ["orderID unique", "orderID pk"],
    ["GET /v1/payments/{id}", line],
    ["POST /v1/payments/{id}/refunds", "POST /v1/payments/{orderID}/refunds"],
  ];
  expect(blockingFindings("payments", edits)).toEqual(findings);
});

test.for(["GET /v1/{path}", "ANY /v1/*", "GET /v1/check"])(
  "a rate limiter may count %s",
  (call) => {
    const api = `${call} header X-Api-Key -> 200 or 429 {Retry-After}
    PUT /v1/rules/{id} {limit, windowSeconds} -> 200
    GET /v1/usage -> 200 {remaining}`;
    const report = gradeChanged("rate-limiter", { api }, OPTIONS);
    expect(report.design!.missedGates).toEqual([]);
    expect(report.api.points).toBe(10);
  },
);

test("messages that are stored for each recipient need no chat ID", () => {
  const edits: [string, string][] = [
    ["messages(chatID pk,", "messages(recipientID pk,"],
    ["GET /v1/chats/{id}/messages", "GET /v1/messages"],
  ];
  const { api, dataModel, design } = gradeEdited("whatsapp", { edits }, OPTIONS);
  expect(
    design!.checks.filter(({ part }) => part !== undefined).flatMap((it) => it.faults),
  ).toEqual([]);
  expect([api.points, dataModel.points]).toEqual([10, 10]);
});

test("a unique key on a user's idempotency keys does not replace the chat ID", () => {
  const edits: [string, string][] = [
    ["messages(chatID pk, seq pk, senderID fk,", "messages(messageID pk, seq, userID,"],
    ["content, clientMessageID)", "content, clientMessageID, unique (userID, clientMessageID))"],
  ];
  const { checks } = gradeEdited("whatsapp", { edits }, OPTIONS).design!;
  expect(checks.find(({ id }) => id === "tables")!.faults).toMatchObject([
    { rule: "ask-table-column", params: { role: "chatID" } },
  ]);
});

test("two conditional updates in one transaction need no holder if nothing takes a hold", () => {
  const book = `sequenceDiagram
    Rider->>Trip service: book
    Trip service->>Trips DB: write trips [key=caller] + write outbox
    Trip service-->>Rider: 201
    Trips DB-)Kafka: relay
    Kafka-)Matcher: deliver [ack=after]
    Matcher->>Geo index: read positions
    Matcher->>Sessions: read sessions
    Matcher-)Socket servers: [route=registry] offer
    Socket servers-)Driver: push`.replace(
    "Rider->>Trip service",
    "Rider->>Gateway: book\nGateway->>Trip service",
  );
  const accept = `sequenceDiagram
    Driver->>Gateway: accept
    Gateway->>Trip service: accept
    Trip service->>Trips DB: write trips [set=status:accepted, where=status:requested] + write assignments [set=status:busy, where=status:free]`;
  const jobs = `sequenceDiagram
    loop every 1s
      Matcher->>Trips DB: read trips [state=pending]
      Matcher-)Kafka: send
    end`;
  const { design } = gradeChanged("uber", { requests: { book, accept }, jobs }, OPTIONS);
  expect(design!.challenges.find(({ id }) => id === "twoRiders")).toMatchObject({
    state: "passed",
    reasons: [],
  });
});

test("a deadline column that no step writes is not blamed, if the claim is a lock with a TTL", () => {
  const boxes = "| box | kind |\n|-|-|\n| Locks | Redis |";
  const offer = `Matcher->>Geo index: read positions
    Matcher->>Locks: write assignments [guard=atomic, ttl=15s]
    Matcher->>Sessions: read sessions
    Matcher-)Socket servers: [route=registry] offer
    Socket servers-)Driver: push`;
  const requests = {
    book: `sequenceDiagram
      Rider->>Gateway: book
      Gateway->>Trip service: book
      Trip service->>Trips DB: write trips [key=caller, state=pending]
      Trip service-->>Rider: 201
      Trips DB-)Kafka: relay
      Kafka-)Matcher: deliver [ack=after]
      ${offer}`,
    accept: `sequenceDiagram
      Driver->>Gateway: accept
      Gateway->>Trip service: accept
      Trip service->>Locks: write assignments [guard=atomic, ttl=4h]
      Trip service->>Trips DB: write trips [guard=state]`,
    finish: `sequenceDiagram
      Driver->>Gateway: finish
      Gateway->>Trip service: finish
      Trip service->>Trips DB: write trips + write outbox
      Trip service->>Locks: delete assignments
      Trip service-->>Driver: 200
      Trips DB-)Kafka: relay
      Kafka-)Payment worker: deliver [ack=after]
      Payment worker->>Payment provider: call [key=row]
      Payment worker->>Trips DB: write payments [key=row]`,
  };
  const jobs = `sequenceDiagram
    loop every 1s
      Matcher->>Trips DB: read trips [state=pending]
      ${offer}
    end`;
  const { design } = gradeChanged("uber", { boxes, requests, jobs }, OPTIONS);
  expect(design!.isComputed).toBe(true);
  expect(design!.checks.find(({ id }) => id === "request.book")!.faults).toEqual([]);
});
