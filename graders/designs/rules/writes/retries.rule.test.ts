import { describe, expect, test } from "vitest";
import { gradeChanged, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asks, asksFor, fails, findingsIn } from "../../../fixtures/findings.ts";
import { gatesOf } from "../../../fixtures/toy-design.ts";

const WRITE = "API->>DB: write rows";

test.each([
  ["", [asksFor("key")]],
  ["[] with the same idempotency key", [asksFor("key")]],
  ["[key=offset]", [asksFor("key")]],
  ["[key=none]", [fails("written-twice", { request: "put", data: "rows", cause: "none" })]],
  ["[key=fresh]", [fails("written-twice", { cause: "fresh" })]],
  ["[key=lookup]", [fails("written-twice", { cause: "lookup" })]],
  ["[key=same, mode=add]", [fails("written-twice", { cause: "adds" })]],
  ["[key=same, mode=overwrite]", []],
  ["[key=caller]", [asks("key-column-to-write", { table: "rows" })]],
  ["[key=caller, column=invented]", [asks("key-column-to-write")]],
  ["[key=caller, column=none]", [fails("written-twice", { cause: "no-column" })]],
  ["[key=caller, param=none]", [fails("written-twice", { cause: "no-param" })]],
  ["[key=row]", []],
  ["+ write attempts [key=caller]", []],
])("a repeated write %s", (rest, expected) => {
  expect(gatesOf({ rows: { once: {} }, put: `${WRITE} ${rest}` })).toMatchObject(expected);
});

test.each([
  ["[] generating a UUID for the Idempotency-Key header on each call", [asksFor("key")]],
  ["[key=query]", [asksFor("key")]],
  [
    "[key=fresh]",
    [fails("called-twice", { consequence: "the money moves twice", cause: "fresh" })],
  ],
  ["[key=row]", []],
])("a repeated call %s", (rest, expected) => {
  const putTask = { ways: [{ "call provider": 1 }] };
  expect(gatesOf({ putTask, put: `${WRITE}\nAPI->>Bank: call ${rest}` })).toMatchObject(expected);
});

test("a consumer can store its offset with the write", () => {
  const put =
    "API->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nWorker->>DB: write rows [key=offset]";
  expect(gatesOf({ rows: { once: {} }, put })).toEqual([]);
});

describe("the client's key, from the API to a unique column", () => {
  const judgePayment = (table: string, input: string, picks: string) =>
    judgeChanged("payments", {
      dataModel: `${table}\nrefunds(refundId pk)`,
      api: `POST /payments ${input}\nPOST /payments/{id}/refunds {refundId}`,
      requests: {
        pay: `Checkout->>Payment service: pay
          Payment service->>Payments DB: write payments [key=caller${picks}, state=pending]
          Payment service->>Provider: call [key=row]
          Payment service->>Payments DB: write ledger [key=row]`,
      },
    });

  test.each([
    ["payments(id pk, requestId unique)", "{requestId}", "", []],
    ["payments(paymentId pk)", "{paymentId, amount}", "", []],
    ["payments(id pk, idem_key unique)", "{requestId}", ", column=idem_key, param=requestId", []],
    ["payments(paymentId pk)", "{amount} -> 201 {paymentId}", "", [asksFor("column")]],
    ["payments(id pk, requestId)", "{requestId}", "", [asksFor("column")]],
    [
      "payments(id pk, requestId)",
      "{requestId}",
      ", column=none",
      [fails("written-twice", { cause: "no-column" })],
    ],
  ])("%s and %s%s", (table, input, picks, expected) => {
    expect(findingsIn(judgePayment(table, input, picks), "retry")).toMatchObject(expected);
  });

  test.each([
    ["payments(id pk, amount unique)", ""],
    ["payments(id pk, requestId unique)", ", column=requestId"],
  ])("an API that takes only an amount has no key for %s%s", (table, picks) => {
    expect(findingsIn(judgePayment(table, "{amount}", picks), "api.createPayment")).toContainEqual(
      expect.objectContaining({ rule: "ask-unshown-field" }),
    );
  });
});

test("a record that is never updated does not excuse a write with a new ID", () => {
  const toy = (rest: string) => ({
    rows: { once: {} },
    put: `API->>DB: write attempts [key=caller]\nAPI->>DB: write rows ${rest}`,
  });
  const faultsWith = (rest: string) => gatesOf(toy(rest)).filter(({ isQuestion }) => !isQuestion);
  expect(faultsWith("[key=fresh]")).toMatchObject([fails("written-twice", { cause: "fresh" })]);
  expect(faultsWith("[key=fresh] + write attempts")).toEqual([]);
  expect(faultsWith("[key=row]")).toEqual([]);
});

test("a write needs no key if it commits with a row that can become done only once", () => {
  const put =
    "API->>DB: write orders\nAPI->>DB: write orders [state=done, guard=state] + write rows";
  const rows = { once: {} };
  expect(gatesOf({ rows, put })).toEqual([]);
  const reopened = put.replace("orders", "orders [key=fresh]");
  expect(gatesOf({ rows, put: reopened })).toMatchObject([asksFor("key")]);
  expect(gatesOf({ rows, put: put.replace(", guard=state", "") })).toMatchObject([
    { attribute: "key" },
  ]);
});

describe("a key in a table of its own", () => {
  const ROW = "Payment service->>Payments DB: write payments [key=caller, column=idempotencyKey]";
  const KEY = "Payment service->>Payments DB: write attempts";
  const retriesWith = (steps: string) => {
    const dataModel = "payments(id pk, amount)\nattempts(idempotencyKey pk)\nrefunds(refundId pk)";
    const pay = `Checkout->>Payment service: pay
      ${steps}
      Payment service->>Provider: call [key=row]
      Payment service->>Payments DB: write ledger [key=row]`;
    const refund = pay.replace(steps, "Payment service->>Payments DB: write refunds [key=row]");
    const changes = { dataModel, requests: { pay, refund } };
    return findingsIn(gradeChanged("payments", changes).design!, "retry");
  };

  test.each([
    [`${ROW}\n${KEY} [commit=separate]`, [fails("written-twice", { cause: "late-key" })]],
    [`${ROW}\n${KEY}`, [asksFor("commit")]],
    [`${ROW}\n${KEY} [commit=together]`, []],
    [`${ROW} + write attempts`, []],
    [`${KEY}\n${ROW}`, []],
  ])("%j", (steps, expected) => {
    expect(retriesWith(steps)).toMatchObject(expected);
  });
});
