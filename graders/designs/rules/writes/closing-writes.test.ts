import { expect, test } from "vitest";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";

/** Whether a payment that names no idempotency key on its writes is safe to retry. */
function survivesRetry({
  constraint = "unique(order_id)",
  field = "order_id",
  opening = "mode=insert, guard=unique, column=order_id",
  closing = "guard=state, column=status",
  ledger = "commit=together",
}) {
  const changes = {
    boxes: `| box | kind |\n|---|---|\n| App | client |\n| Till | service |\n| Rows | sql |\n| Bank | external |`,
    dataModel: `payments(id pk, order_id, amount, refunded, status, created_at, ${constraint})
      refunds(id pk, payment_id, amount, status, idempotency_key unique)
      ledger(id pk, txn_id, account_id, amount)`,
    api: `POST /payments {${field}, card_token, amount} -> 202 {id, status}
      POST /payments/{id}/refunds {amount, idempotency_key} -> 202 {id}`,
    requests: {
      pay: `App->>Till: pay
        Till->>Rows: write payments [state=pending, ${opening}]
        Till->>Bank: call [key=row]
        Till->>Rows: write payments [${closing}]
        Till->>Rows: write ledger [${ledger}]`,
      refund: `App->>Till: refund
        Till->>Rows: write refunds [key=caller, state=pending] + write payments [guard=state]
        Till->>Bank: call [key=row]
        Till->>Rows: write refunds [guard=state, state=done] + write ledger`,
      status: "",
    },
    jobs: "",
  };
  const { checks } = gradeChanged("payments", changes).design!;
  return checks.find(({ id }) => id === "retry")!.faults.length === 0;
}

test.for([{}, { opening: "column=order_id" }, { closing: "guard=state" }])(
  "a unique order and a conditional status change stop a retry: %o",
  (change) => {
    expect(survivesRetry(change)).toBe(true);
  },
);

test.for([
  { constraint: "index(order_id)" },
  { constraint: "unique(order_id, created_at)" },
  { field: "note" },
  { closing: "mode=update" },
  { closing: "guard=state, column=amount" },
  { closing: "guard=state, state=pending" },
  { ledger: "commit=separate" },
])("a retry gets through with %o", (change) => {
  expect(survivesRetry(change)).toBe(false);
});
