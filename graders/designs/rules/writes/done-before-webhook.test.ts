import { expect, test } from "vitest";
import { findingsAt, judgeChanged } from "../../../fixtures/design-sheet.ts";

const PAID =
  "Payment service->>Payments DB: write payments [guard=state, state=done] + write outbox";
const WEBHOOK = "Provider->>Gateway: webhook\nGateway->>Payment service: webhook";
const POSTED = `Payments DB-)Kafka: relay
Kafka-)Ledger worker: deliver [ack=after]
Ledger worker->>Ledger DB: write ledger [key=row]`;
const REPLY = "Payment service-->>Checkout: 201";

function crashFindings(outcome: string, steps: string[]): string[] {
  const pay = `sequenceDiagram
    Checkout->>Gateway: pay
    Gateway->>Payment service: pay
    Payment service->>Payments DB: write payments [key=caller, state=pending]
    Payment service->>Provider: call [key=row, timeout=30s${outcome && `, outcome=${outcome}`}]
    ${steps.join("\n")}`;
  const verdict = judgeChanged("payments", { requests: { pay } });
  return findingsAt(verdict, "crash").map(({ rule }) => rule);
}

test.for([
  ["", ["ask-task-question"]],
  ["webhook", ["done-before-webhook"]],
  ["response", []],
] as const)(
  "a payment that is paid ahead of its webhook, with the outcome '%s'",
  ([outcome, rules]) => {
    expect(crashFindings(outcome, [PAID, REPLY, POSTED, WEBHOOK, PAID])).toEqual(rules);
  },
);

test.for(["", "webhook"])(
  "a payment may wait for its webhook, with the outcome '%s'",
  (outcome) => {
    expect(crashFindings(outcome, [REPLY, WEBHOOK, PAID, POSTED])).toEqual([]);
  },
);

test("a webhook in a job is a fallback, unless the author says that it brings the outcome", () => {
  expect(crashFindings("", [PAID, REPLY, POSTED])).toEqual([]);
  expect(crashFindings("webhook", [PAID, REPLY, POSTED])).toEqual(["done-before-webhook"]);
});

test("a ledger must wait for the job that settles a pending payment", () => {
  const ledger = "Payment service->>Ledger DB: write ledger [key=row]";
  expect(crashFindings("", [ledger, REPLY])).toContain("ask-task-question");
  expect(crashFindings("webhook", [ledger, REPLY])).toContain("done-before-webhook");
});
