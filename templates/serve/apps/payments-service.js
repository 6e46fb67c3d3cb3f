import { call, callInBackground, repeat } from "../api.js";
import { newId, pick, randomBelow } from "../chance.js";
import { button, card, field, form } from "../controls.js";
import { el, setText } from "../dom.js";
import { recall, remember } from "../tab-memory.js";

const MERCHANT = "shop";
const MAX_ORDERS = 8;
/** The words in a test card's name decide what the provider does. */
const CARDS = {
  visa: "Works at once",
  declined: "Is declined",
  slow: "Is pending for 2 s",
  "silent-timeout": "Times out, with no webhook",
  closed: "Works, but refunds fail",
};

/** The reader's own payments and refunds, newest first. */
let orders = recall("orders", []);

export const hint =
  "Pay with the card that times out, and kill an instance. Then send the same request again: the shop is paid exactly once.";

export const questions = [
  "The call to the provider times out, and the buyer closes the tab. Who finds out whether the card was charged?",
  "The provider's answer and its webhook reach two instances at once. Which write keeps the money from counting twice?",
];

export const traffic = {
  label: "Buyers at other shops",
  perSecond: 10,
  send: () =>
    callInBackground("pay", {
      paymentId: newId(),
      merchant: `shop${randomBelow(20)}`,
      cents: 100 + randomBelow(10_000),
      card: pick(Object.keys(CARDS)),
    }),
};

export function start() {
  const amount = el("input", {
    name: "amount",
    type: "number",
    required: true,
    min: "0.01",
    max: "10000",
    step: "0.01",
    value: "20",
  });
  const testCard = el(
    "select",
    { name: "card" },
    ...Object.entries(CARDS).map(([value, text]) => el("option", { value }, text)),
  );
  const balance = el("p", { role: "status" });
  const list = el("ul", { class: "items", "data-empty": "No payments yet. Make one above." });
  let rows = [];

  function show(order) {
    rows = [createRow(order, place), ...rows].slice(0, MAX_ORDERS);
    list.prepend(rows[0].node);
    list.children[MAX_ORDERS]?.remove();
  }

  /** The order is listed before it is sent, because money may move even if no answer comes. */
  async function place(order) {
    orders = [order, ...orders].slice(0, MAX_ORDERS);
    remember("orders", orders);
    show(order);
    await rows[0].send();
  }

  function pay() {
    const cents = Math.round(100 * amount.valueAsNumber);
    return place({ paymentId: newId(8), merchant: MERCHANT, cents, card: testCard.value });
  }

  async function showBalance() {
    const { paidCents, refundedCents } = await callInBackground("balance", { merchant: MERCHANT });
    setText(
      balance,
      `The shop is owed ${dollars(paidCents - refundedCents)}: ${dollars(paidCents)} paid, ${dollars(refundedCents)} refunded.`,
    );
  }

  orders.toReversed().forEach(show);
  repeat(1_000, () => Promise.all([showBalance(), ...rows.map((row) => row.refresh())]));
  return [
    card(
      "Pay the shop",
      form("Pay", pay, field("Dollars", amount, "narrow"), field("Test card", testCard)),
    ),
    card(
      "The ledger",
      balance,
      el("p", { class: "soft" }, "It may be 10 s behind the provider, but never ahead."),
    ),
    card("Your payments and refunds", list),
  ];
}

function createRow(order, place) {
  const { paymentId, refundId, cents } = order;
  const isPayment = refundId === undefined;
  const status = el("b", {}, "unknown");
  const refundHalf = () => place({ paymentId, refundId: newId(8), cents: Math.ceil(cents / 2) });
  const actions = el(
    "div",
    { class: "line" },
    status,
    button("Send again", send, { class: "small" }),
  );
  if (isPayment) actions.append(button("Refund half", refundHalf, { class: "small" }));
  const title = `${isPayment ? "Payment" : "Refund"} of ${dollars(cents)}`;
  const detail = isPayment ? `${paymentId} · ${CARDS[order.card]}` : `For payment ${paymentId}`;
  const node = el("li", {}, el("div", {}, title, el("p", { class: "soft" }, detail)), actions);

  async function send() {
    setText(status, await call(isPayment ? "pay" : "refund", order));
  }

  async function refresh() {
    setText(status, (await callInBackground("status", { paymentId, refundId })) ?? "unknown");
  }

  return { node, send, refresh };
}

function dollars(cents) {
  return (cents / 100).toLocaleString("en", { style: "currency", currency: "USD" });
}
