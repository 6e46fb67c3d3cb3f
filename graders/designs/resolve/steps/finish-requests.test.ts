import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, type ExpectedFinding, findingsIn } from "../../../fixtures/findings.ts";

const ACCEPT = `Checkout->>Payment service: pay
  Payment service->>Payments DB: write payments [key=caller, state=pending]`;
const CHARGE = `${ACCEPT}\nPayment service->>Provider: call [key=row]`;
const WEBHOOK = `Provider->>Payment service: webhook
  Payment service->>Payments DB: write payments [state=done]`;
const POLL = `loop every 1s
  Reconciler->>Payments DB: read payments [state=pending]
  Reconciler->>Provider: call [key=row]
  Reconciler->>Payments DB: write payments [state=done] + write ledger
  end`;
const MISSING = [fails("step-missing")];

test.each<[string, string, string, ExpectedFinding[]]>([
  ["a webhook finishes the payment", CHARGE, `${WEBHOOK} + write ledger`, []],
  [
    "a webhook sets off a consumer",
    CHARGE,
    `${WEBHOOK} + write outbox
    Payments DB-)Kafka: relay
    sequenceDiagram
    Kafka-)Ledger worker: deliver [ack=after]
    Ledger worker->>Ledger DB: write ledger`,
    [],
  ],
  [
    "the request itself finishes only after a timeout",
    `${CHARGE}\nopt timeout\nPayment service->>Payments DB: write ledger\nend`,
    `${WEBHOOK} + write ledger`,
    [],
  ],
  ["the webhook lacks the step too", CHARGE, WEBHOOK, MISSING],
  ["nobody calls the provider, so no webhook comes", ACCEPT, `${WEBHOOK} + write ledger`, MISSING],
  ["a worker polls for the row", ACCEPT, POLL, []],
  [
    "the worker polls for a value that the row never has",
    ACCEPT.replace("state=pending", "set=status:new"),
    POLL.replace("state=pending", "where=status:charging"),
    MISSING,
  ],
  ["the worker passes the row over", ACCEPT.replace("pending", "done"), POLL, MISSING],
])("%s", (_, pay, jobs, expected) => {
  const verdict = judgeChanged("payments", { requests: { pay }, jobs });
  expect(findingsIn(verdict, "request.pay")).toMatchObject(expected);
  if (expected.length > 0) return;
  expect(findingsIn(verdict, "crash").filter(({ isQuestion }) => !isQuestion)).toEqual([]);
});

test("the report lists a job that finishes a request only with that request", () => {
  const { paths } = judgeChanged("payments", { requests: { pay: ACCEPT }, jobs: POLL });
  const polling = paths.filter(({ steps }) =>
    steps.some(({ text }) => text.includes("Reconciler")),
  );
  expect(polling.map(({ request }) => request)).toEqual(["pay"]);
});
