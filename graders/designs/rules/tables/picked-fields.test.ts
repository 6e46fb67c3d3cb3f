import { expect, test } from "vitest";
import { gradeAsking } from "../../../fixtures/design-sheet.ts";

function offered(
  slug: string,
  changes: Parameters<typeof gradeAsking>[1],
  attribute: string,
): string[] {
  return gradeAsking(slug, changes)
    .design.questions.flatMap(({ choices }) => choices.map(({ answer }) => answer))
    .filter((answer) => answer.startsWith(`${attribute}=`));
}

test("a column that holds something else is not offered", () => {
  const dataModel =
    "payments(payment_id pk, idempotency_key unique, basket unique, amount, currency, status)";
  expect(offered("payments", { dataModel, questions: "twoTabs: b" }, "orderID")).toEqual([
    "orderID=basket",
    "orderID=elsewhere",
    "orderID=none",
  ]);
});

test("a rule's capacity is the size of its bucket, its quota may be, and its route is not", () => {
  const on = (column: string): string[] =>
    offered(
      "rate-limiter",
      {
        dataModel: `rules(rule_id pk, plan, route, ${column}, window_seconds)`,
        questions: "burst: c",
      },
      "burst",
    );
  expect([on("capacity"), on("quota")]).toEqual([
    [],
    ["burst=quota", "burst=elsewhere", "burst=none"],
  ]);
});

test("the rider's ID is not offered as the column for the client's key", () => {
  const dataModel = "trips(trip_id pk, rider_id unique, stamp unique)";
  const columns = offered("uber", { dataModel }, "column");
  expect(columns).toContain("column=stamp");
  expect(columns).not.toContain("column=rider_id");
});

test("a message's chat is not offered, although it is part of our own key", () => {
  const dataModel = "messages(chat_id pk, position pk, sender_id, body, stamp unique)";
  const send = [
    "Sender->>Load balancer: send",
    "Load balancer->>Chat servers: send",
    "Chat servers->>Messages DB: write messages [key=caller, id=counter]",
  ].join("\n");
  const columns = offered("whatsapp", { dataModel, requests: { send } }, "column");
  expect(columns).toContain("column=stamp");
  expect(columns).not.toContain("column=chat_id");
});

test("an input that holds something else is not offered as the client's key", () => {
  const api = "POST /holds/{holdId}/purchase {cardToken, userId, stamp} -> 201 {bookingId}";
  expect(offered("ticket-booking", { api }, "param")).toEqual([
    "param=holdId",
    "param=stamp",
    "param=none",
  ]);
});

test("the expiry of taken stock is found in a table of holds", () => {
  const checkout = `
    Shopper->>Gateway: check out
    Gateway->>Checkout service: check out
    Checkout service->>Cart store: read carts
    Checkout service->>Catalog DB: read prices
    Checkout service->>Order DB: write stock [guard=state, route=salted]
    Checkout service->>Order DB: write orders [key=caller, commit=separate, checkoutFix2=none]
    Checkout service-->>Shopper: 201`;
  const on = (column: string): string[] => {
    const dataModel = `carts(cartID pk, userID)
orders(id pk, idempotencyKey unique)
stock(sku pk, available)
holds(order_id pk, sku pk, ${column})`;
    return offered("shopping-cart", { dataModel, requests: { checkout } }, "expiresAt");
  };
  expect(on("expires_at")).toEqual([]);
  expect(on("lapses_at")).toContain("expiresAt=elsewhere");
});
