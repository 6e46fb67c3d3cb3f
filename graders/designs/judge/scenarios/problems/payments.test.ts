import { describe, expect, test } from "vitest";
import { runOutcomes, subjectFor } from "../../../../fixtures/run-outcomes.ts";

const PAYMENTS = subjectFor("payments");
const BOXES = { Shop: "client", API: "service", DB: "Postgres", Redis: "Redis", PSP: "external" };
const TWICE = "Ana is charged twice";
const TOO_MUCH = "More is refunded than was paid";

describe("paying twice", () => {
  const INSERT = `API->>DB: INSERT INTO payments (payment_id, order_id, idem_key, status) VALUES (:paymentId, :orderId, :idempotencyKey, 'pending')`;
  const CHARGE = "API->>PSP: charge with idempotency key payment_id";
  const PAID = "API->>DB: UPDATE payments SET status = 'paid' WHERE payment_id = :paymentId";
  const LOCK = "API->>Redis: SET paying:{orderId} 1 NX EX 3600";
  const CLAIM = "API->>DB: UPDATE orders SET state = 'paying' WHERE order_id = :orderId";
  const RESUME = `${INSERT} ON CONFLICT (order_id) DO UPDATE SET status = payments.status RETURNING payment_id`;
  const KEY = "unique (idem_key)";
  const BOTH = `${KEY}, unique (order_id)`;

  test.each([
    ["a unique order", BOTH, [INSERT, CHARGE], "passed"],
    ["a unique pair of order and key", "unique (order_id, idem_key)", [INSERT, CHARGE], TWICE],
    [
      "one live payment for each order",
      "unique (order_id) where status <> 'failed'",
      [INSERT, CHARGE],
      "passed",
    ],
    [
      "one pending payment for each order",
      "unique (order_id) where status = 'pending'",
      [INSERT, CHARGE],
      TWICE,
    ],
    ["a lock and a unique order", BOTH, [LOCK, INSERT, CHARGE], "passed"],
    ["a lock alone", KEY, [LOCK, INSERT, CHARGE], TWICE],
    ["claiming an unpaid order", KEY, [`${CLAIM} AND state = 'new'`, INSERT, CHARGE], "passed"],
    ["claiming any order", KEY, [`${CLAIM} AND state <> 'void'`, INSERT, CHARGE], TWICE],
    ["resuming the stored payment under its ID", "unique (order_id)", [RESUME, CHARGE], "passed"],
    ["resuming it without a key", "unique (order_id)", [RESUME, "API->>PSP: charge"], TWICE],
    [
      "an authorization and its capture",
      BOTH,
      [INSERT, CHARGE.replace("charge", "authorize"), CHARGE.replace("charge", "capture")],
      "passed",
    ],
  ])("%s", (_, keys, steps, expected) => {
    const { paidTwice } = runOutcomes(PAYMENTS, {
      tables: `payments(payment_id pk, order_id, idem_key, status, ${keys})\norders(order_id pk, state default 'new')`,
      boxes: BOXES,
      requests: {
        pay: ["Shop->>PSP: call // the card", "Shop->>API: pay", ...steps, PAID].join("\n"),
      },
    });
    expect(paidTwice).toBe(expected);
  });
});

describe("two refunds", () => {
  const ROW = "WHERE payment_id = :paymentId";
  const READ = `API->>DB: SELECT total, refunded, version FROM payments ${ROW}`;
  const CHECK = "Note over API: stop if refunded + :amount > total";
  const RAISE = `API->>DB: UPDATE payments SET refunded = refunded + :amount ${ROW}`;
  const BOUND = `${RAISE} AND refunded + :amount <= total`;
  const INSERT = `API->>DB: INSERT INTO refunds (refund_id, payment_id, idem_key, amount, status) VALUES (:refundId, :paymentId, :idempotencyKey, :amount, 'pending')`;
  const atomically = (steps: string[], level = "") => [
    `API->>DB: BEGIN${level}`,
    ...steps,
    "API->>DB: COMMIT",
  ];
  const summed = (lock: string, filter = "") => [
    `API->>DB: SELECT total FROM payments ${ROW}${lock}`,
    `API->>DB: SELECT COALESCE(SUM(amount), 0) AS refunded FROM refunds ${ROW}${filter}`,
    CHECK,
    INSERT,
  ];
  const versioned = (next: string) => [
    READ,
    CHECK,
    ...atomically([`${RAISE.replace(" WHERE", `${next} WHERE`)} AND version = :version`, INSERT]),
  ];
  const outcomeOf = (steps: string[], jobs: string[] = []) =>
    runOutcomes(PAYMENTS, {
      tables: `payments(payment_id pk, total, refunded default 0, version default 0)
refunds(refund_id pk, payment_id index, idem_key unique, amount, status)`,
      boxes: BOXES,
      setup: "let :refundId = new id\nstart twoRefunds: payments(total = :paidAmount)",
      requests: {
        refund: [
          "Shop->>API: refund",
          ...steps,
          "API->>PSP: refund with idempotency key refund_id",
          "API->>DB: UPDATE refunds SET status = 'done' WHERE refund_id = :refundId",
        ].join("\n"),
      },
      jobs,
    })["twoRefunds"];

  test.each([
    ["a bound on the total", atomically([BOUND, INSERT]), "passed"],
    ["a bound on the old total", atomically([`${RAISE} AND refunded < total`, INSERT]), TOO_MUCH],
    ["a total that a retry raises again", [BOUND, INSERT], "The refund of 60 is rejected"],
    ["a sum under a row lock", atomically(summed(" FOR UPDATE")), "passed"],
    [
      "a sum of the finished refunds",
      atomically(summed(" FOR UPDATE", " AND status = 'done'")),
      TOO_MUCH,
    ],
    ["a serializable sum", atomically(summed(""), " ISOLATION LEVEL SERIALIZABLE"), "passed"],
    ["a sum at the default isolation level", atomically(summed("")), TOO_MUCH],
    ["a version", versioned(", version = version + 1"), "passed"],
    ["a version that never rises", versioned(""), TOO_MUCH],
  ])("%s", (_, steps, expected) => {
    expect(outcomeOf(steps)).toBe(expected);
  });

  test.each([
    ["a total that a retry raises again", [BOUND, INSERT], "The refund of 60 is rejected"],
    ["a total in the refund's transaction", atomically([BOUND, INSERT]), "passed"],
    [
      "a total that only the job may unlock",
      atomically([`${BOUND.replace(" WHERE", ", version = 1 WHERE")} AND version = 0`, INSERT]),
      "open: job-not-run",
    ],
  ])("beside a reconciler, %s", (_, steps, expected) => {
    const reconciler = [
      "loop every 5m",
      "API->>DB: SELECT refund_id, payment_id FROM refunds WHERE status = 'pending'",
      "API->>PSP: call as a read-only query",
      `API->>DB: UPDATE payments SET version = 0 ${ROW}`,
      "end",
    ];
    expect(outcomeOf(steps, [reconciler.join("\n")])).toBe(expected);
  });
});

/** A design whose requests end with `post`, into a ledger with this unique key. */
function designThatPosts(post: (id: string) => string, key: string, status = "pending") {
  return {
    tables: `payments(payment_id pk, order_id unique, total, refunded default 0, status)
refunds(refund_id pk, idem_key unique)
ledger(order_id, txn_id, account, unique (${key}))`,
    boxes: BOXES,
    setup: "let :refundId = new id\nstart twoRefunds: payments(total = :paidAmount)",
    requests: {
      pay: `Shop->>API: pay
API->>DB: INSERT INTO payments (payment_id, order_id, status) VALUES (:paymentId, :orderId, 'pending')
API->>PSP: charge with idempotency key :paymentId
API->>DB: UPDATE payments SET status = 'paid' WHERE payment_id = :paymentId AND status = '${status}'
${post(":paymentId")}`,
      refund: `Shop->>API: refund
API->>DB: BEGIN
API->>DB: INSERT INTO refunds (refund_id, idem_key) VALUES (:refundId, :idempotencyKey)
API->>DB: UPDATE payments SET refunded = refunded + :amount WHERE payment_id = :paymentId AND refunded + :amount <= total
API->>DB: COMMIT
API->>PSP: refund with idempotency key :refundId
${post(":refundId")}`,
    },
  };
}

describe("money that has moved", () => {
  const post = (id: string) =>
    `API->>DB: INSERT INTO ledger (order_id, txn_id, account) VALUES (:orderId, ${id}, 'seller')`;
  const outcomes = (key: string, status: string) =>
    runOutcomes(PAYMENTS, designThatPosts(post, key, status));
  const CHARGED = "The card is charged, but the request fails before it records that";
  const REFUNDED = "A refund is paid out, but the request fails before it records that";

  test.each([
    ["is recorded", "txn_id, account", "pending", "passed", "passed"],
    ["hits the key of an earlier entry", "order_id, account", "pending", "passed", REFUNDED],
    ["meets a condition that never holds", "txn_id, account", "started", CHARGED, "passed"],
  ])("%s", (_, key, status, paidTwice, twoRefunds) => {
    expect(outcomes(key, status)).toEqual({ paidTwice, twoRefunds });
  });
});

describe("a ledger that ignores duplicates", () => {
  const outcomes = (key: string, conflict: string) => {
    const post = (id: string) =>
      `API->>DB: INSERT INTO ledger (order_id, txn_id, account) VALUES (:orderId, ${id}, 'psp'), (:orderId, ${id}, 'seller') ON CONFLICT ${conflict}`;
    return runOutcomes(PAYMENTS, designThatPosts(post, key));
  };
  const LOST = "but a row that records it is lost to a duplicate key";
  const [CHARGED, REFUNDED] = [`The card is charged, ${LOST}`, `A refund is paid out, ${LOST}`];
  const OVERWRITE = "(order_id, account) DO UPDATE SET txn_id = excluded.txn_id";

  test.each([
    ["txn_id, account", "DO NOTHING", "passed", "passed"],
    ["txn_id, account", "DO NOTHING, and go on", "passed", "passed"],
    ["txn_id", "DO NOTHING", CHARGED, REFUNDED],
    ["order_id, account", "DO NOTHING, and go on", "passed", REFUNDED],
    ["order_id, account", OVERWRITE, "passed", REFUNDED],
  ])("with the key (%s) and ON CONFLICT %s", (key, conflict, paidTwice, twoRefunds) => {
    expect(outcomes(key, conflict)).toEqual({ paidTwice, twoRefunds });
  });
});

describe("a step after the ledger's entry", () => {
  const PAID = "API->>DB: UPDATE payments SET status = 'paid' WHERE payment_id = :paymentId";
  const FULL = `${PAID.replace("paid", "refunded")} AND refunded = total`;
  const webhook = (status: string) =>
    `API-->>Shop: 201\nPSP->>API: webhook\n${PAID.replace("paid", status)} AND status = 'pending'`;
  const OPEN = "open: state-the-condition";

  test.each([
    ["a webhook that finds the work done", "pay", webhook("paid"), "passed"],
    ["a webhook that misses its own work", "pay", webhook("settled"), OPEN],
    ["an update that seldom has a row", "refund", FULL, OPEN],
    ["the same update, which goes on", "refund", `${FULL}, and go on`, "passed"],
  ] as const)("%s", (_, request, step, expected) => {
    const post = (id: string) =>
      `API->>DB: INSERT INTO ledger (order_id, txn_id, account) VALUES (:orderId, ${id}, 'seller')`;
    const design = designThatPosts(post, "txn_id, account");
    design.requests[request] += `\n${step}`;
    const { paidTwice, twoRefunds } = runOutcomes(PAYMENTS, design);
    expect(request === "pay" ? paidTwice : twoRefunds).toBe(expected);
  });
});
