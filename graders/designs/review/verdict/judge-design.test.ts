import { expect, test } from "vitest";
import {
  faultsOf,
  gradeChanged,
  judgeChanged,
  stepsOf,
  findingsAt,
} from "../../../fixtures/design-sheet.ts";
import type { DesignVerdict } from "./design-verdict.ts";

/* Twitter's peak is 23,148 posts and 46,296 feeds a second, and that of payments 1,157. */
const FEEDS = (2 * 200e6 * 10) / 86_400;
const POSTS = FEEDS / 2;

const boxOf = ({ boxes }: DesignVerdict, name: string) => boxes.find((box) => box.name === name)!;
const latencyOf = ({ paths }: DesignVerdict, id: string) =>
  paths.find(({ request }) => request === id)!.latencyMs;
/** Our own post also records its attempt in Tweets DB. This one writes there once. */
const ONE_WRITE = {
  post: `Client->>Tweet service: post
    Tweet service->>Tweets DB: write tweets [id=uuid, key=same]
    Tweets DB-)Kafka: relay
    Kafka-)Fan-out: deliver [ack=after]
    Fan-out->>Follows DB: read follows
    Fan-out->>Feed cache: write feeds [celebrity=pull]
    Fan-out->>Search index: write index`,
};
const PAY =
  "Checkout->>Payment service: pay\nPayment service->>Payments DB: write payments [key=caller, state=pending]\nPayment service->>Provider: call [key=row]";

test("reads spread over copies, and writes only over shards", () => {
  const verdict = judgeChanged("twitter", { boxes: "| Feed cache | cache | | 100 | 2 |" });
  expect(boxOf(verdict, "Feed cache")).toMatchObject({
    use: expect.closeTo((201 * POSTS) / 100 / 100_000 + (2 * FEEDS) / 200 / 100_000, 6),
    fullness: (1.28e12 + 1e10) / (100 * 64e9), // The feeds, and the celebrities' tweets.
    dollars: 200 * 400,
  });
});

test("a store gets a cache's misses, and more of them if the hot data does not fit", () => {
  const storeUse = (cacheShards: number) =>
    boxOf(
      judgeChanged("twitter", {
        boxes: `| Tweet cache | cache | | ${cacheShards} | 9 |\n| Tweets DB | kv | | 100 | 3 | tweetID |`,
        requests: ONE_WRITE,
      }),
      "Tweets DB",
    ).use;
  const withHits = (rate: number) =>
    (20 * FEEDS * (1 - rate)) / 300 / 10_000 + POSTS / 100 / 10_000;
  expect(storeUse(5)).toBeCloseTo(withHits(0.95), 6);
  expect(storeUse(1)).toBeCloseTo(withHits((0.95 * 64) / 300), 6);
});

test("latency adds what is waited for, and takes the slower of two branches", () => {
  const boxes = "| Idle | service | 1000000 |\n| Files | object |";
  const calls = ["Idle->>Payments DB: read payments", "Idle->>Files: read receipts"];
  const status = (...lines: string[]) =>
    latencyOf(
      judgeChanged("payments", {
        boxes: `${boxes}\n| Payments DB | sql | | 10000 | 3 | paymentID |`,
        requests: { status: ["Checkout->>Idle: status", ...lines].join("\n") },
      }),
      "status",
    );
  expect(status(...calls)).toBe(40 + 5 + 5 + 100);
  expect(status("par", calls[0]!, "and", calls[1]!, "end")).toBe(40 + 5 + 100);
  expect(status(calls[0]!, "Idle-)Files: write receipts")).toBe(40 + 5 + 5);
});

test("images cost more without a CDN, and load the servers that they pass", () => {
  const gigabytes = (FEEDS / 2) * 2 * 50e-6 * 30 * 86_400;
  expect(boxOf(judgeChanged("twitter", {}), "CDN").dollars).toBeCloseTo(0.02 * gigabytes, -1);
  const view = "Client->>Images: view\nImages->>Media store: read media";
  const direct = boxOf(
    judgeChanged("twitter", { boxes: "| Images | gateway | 1000 |", requests: { view } }),
    "Images",
  );
  expect(direct.dollars).toBeCloseTo(0.05 * gigabytes + 1_000 * 250, -1);
});

test.each([
  ["twitter", "| Feed service | service | 5 |", "peak", /^Feed service is at 4\d\d%/, true],
  [
    "twitter",
    "| Feed service | service | 25 |",
    "zone",
    /^Feed service is at 13\d%.* it has 16 machines/,
    false,
  ],
  [
    "twitter",
    "| Feed cache | cache | | 100 | 1 |",
    "machine",
    /no second replica.* the `feed` request stops/,
    true,
  ],
  [
    "twitter",
    "| Tweets DB | kv | | 120 | 3 | time |",
    "shardKeys",
    /^Tweets DB .* one of its 120 shards gets 100%/,
    true,
  ],
  [
    "twitter",
    "| Gateway | gateway | 20000 |",
    "cost",
    /Gateway has 20,000 machines.*\$5M a month/,
    true,
  ],
  [
    "payments",
    "| Payment service | service | 6 |",
    "slowProvider",
    /6 machines to handle 35.4 K unanswered calls to the provider/,
    false,
  ],
  [
    "payments",
    "| Ledger DB | sql | | 16 | 3 | account |",
    "shardKeys",
    /`ledger` by `accountID`.*gets 25%/,
    false,
  ],
])("%s with %s", (slug, boxes, check, fault, isGate) => {
  const verdict = judgeChanged(slug, { boxes });
  expect(faultsOf(verdict, check).join()).toMatch(fault);
  expect(verdict.missedGates.includes(check)).toBe(isGate);
});

test("an empty cache sends all reads to the store", () => {
  const boxes = "| Tweets DB | kv | | 7 | 3 | tweetID |";
  // On average, 463,000 reads for 21 machines and 11,600 writes for 7 shards, of 10,000 each.
  expect(faultsOf(judgeChanged("twitter", { boxes, requests: ONE_WRITE }), "coldCache")).toEqual([
    expect.stringMatching(
      /^While Tweet cache is empty, Tweets DB is at 237% .* 21 machines to handle 475 K requests a second/,
    ),
  ]);
});

test("a key that the reader does not know is a read of all shards", () => {
  const verdict = judgeChanged("twitter", { boxes: "| Feed cache | kv | | 800 | 3 | tweetID |" });
  expect(stepsOf(verdict, "feed")).toContain(
    "Feed service reads feeds from Feed cache (side by side, all shards)",
  );
  expect(findingsAt(verdict, "shardKeys")).toEqual([
    {
      rule: "read-of-all-shards",
      params: { request: "feed", data: "feeds", key: "tweetID", box: "Feed cache", shards: 800 },
    },
  ]);
});

test("kata asks for sizes, and shows none of its own until it has them", () => {
  const verdict = judgeChanged("payments", { isUnsized: true });
  expect(faultsOf(verdict, "sizes")).toEqual([
    "Of your services and workers, Payment service has the most to do. How many machines does it need?",
    "How many shards does Payments DB have, and how many replicas of each?",
    "How many shards does Ledger DB have, and how many replicas of each?",
  ]);
  expect(Object.keys(boxOf(verdict, "Payments DB"))).toEqual([
    "name",
    "kind",
    "line",
    "isKindGuessed",
    "requestsPerSecond",
  ]);
  expect(verdict.dollarsPerMonth).toBeUndefined();
});

function judgeRetry(table: string, input: string, column: string): DesignVerdict {
  const pay = `${PAY.replace("key=caller", `$&${column}`)}\nPayment service->>Payments DB: write ledger [key=row]`;
  return judgeChanged("payments", {
    dataModel: `${table}\nrefunds(refundId pk)`,
    api: `POST /payments ${input}\nPOST /payments/{id}/refunds {refundId}`,
    requests: { pay },
  });
}

test.each([
  ["payments(id pk, requestId unique)", "{requestId}", "", /^$/],
  ["payments(paymentId pk)", "{paymentId, amount}", "", /^$/],
  ["payments(id pk, idem_key unique)", "{requestId}", ", column=idem_key, param=requestId", /^$/],
  ["payments(paymentId pk)", "{amount} -> 201 {paymentId}", "", /column.*\?/],
  ["payments(id pk, requestId)", "{requestId}", "", /column.*\?/],

  ["payments(id pk, requestId)", "{requestId}", ", column=none", /no unique column/],
])("a retry with %s and %s%s", (table, input, column, fault) => {
  expect(faultsOf(judgeRetry(table, input, column), "retry").join()).toMatch(fault);
});

test.each([
  ["payments(id pk, amount unique)", ""],
  ["payments(id pk, requestId unique)", ", column=requestId"],
])("an API that takes only an amount has no key for %s%s", (table, column) => {
  expect(findingsAt(judgeRetry(table, "{amount}", column), "api.createPayment")).toContainEqual(
    expect.objectContaining({ rule: "operation-unsafe-to-retry" }),
  );
});

test.each([
  ["Payment service->>Payments DB: write payments [state=done] + write ledger", undefined, true],
  ["Payment service->>Ledger DB: write ledger", undefined, false],
  [
    "Payment service->>Ledger DB: write ledger",
    "Reconciler->>Payments DB: read payments [state=gaps]\nReconciler->>Ledger DB: write ledger",
    true,
  ],
  [
    "Payment service->>Payments DB: write payments [state=done] + write outbox",
    "Reconciler->>Payments DB: read outbox\nReconciler-)Kafka: send [ack=stored]\nsequenceDiagram\nKafka-)Ledger worker: deliver [ack=after]\nLedger worker->>Ledger DB: write ledger",
    true,
  ],
])("a crash before %j, with the job %j", (last, jobs = "", isSafe) => {
  const verdict = judgeChanged("payments", { requests: { pay: `${PAY}\n${last}` }, jobs });
  expect(faultsOf(verdict, "crash")).toHaveLength(isSafe ? 0 : 1);
});

test.each([
  ["read counters", "write counters [guard=check]", 1],
  ["read counters", "write counters [guard=none]", 1],
  ["read counters", "write counters [guard=version]", 0],
  ["[] subscribe", "write counters [guard=atomic]", 0],
])("a race between %s and %s", (read, write, count) => {
  const check = `Caller->>Gateway: check\nGateway->>Gateway: read rules\nGateway->>Buckets: ${read}\nGateway->>Buckets: ${write}`;
  const requests = {
    check,
    usage: "Caller->>Gateway: usage\nGateway->>Buckets: read counters",
  };
  const verdict = judgeChanged("rate-limiter", { boxes: "| Buckets | cache |", requests });
  expect(verdict.isComputed).toBe(true);
  expect(faultsOf(verdict, "race")).toHaveLength(count);
});

test("a worker that acknowledges first can lose its work", () => {
  const pay = (...last: string[]) =>
    [PAY, "Payments DB-)Kafka: relay", "Kafka-)Ledger worker: deliver", ...last].join("\n");
  const [ack, write] = [
    "Ledger worker->>Kafka: ack",
    "Ledger worker->>Ledger DB: write ledger",
  ] as const;
  const crashes = (steps: string) =>
    faultsOf(judgeChanged("payments", { requests: { pay: steps } }), "crash");
  expect(crashes(pay(ack, write))).toEqual([
    expect.stringContaining("before it has processed that message"),
  ]);
  expect(crashes(pay(write, ack))).toEqual([]);
});

test("an answer before the first durable write loses it", () => {
  const follow =
    "Client->>Feed service: follow\nFeed service-->>Client: 204\nFeed service->>Follows DB: write follows";
  expect(faultsOf(judgeChanged("twitter", { requests: { follow } }), "crash")).toEqual([
    "The `follow` request replies to its caller before anything is stored on disk. If a server crashes at that point, nothing will ever write `follows`.",
  ]);
});

test("two ticks choose nothing, and a design that misses a gate scores below every pass", () => {
  const report = gradeChanged("payments", { questions: "timeout: a, c" });
  expect(faultsOf(report.design!, "question.timeout")).toEqual([
    expect.stringContaining("you must choose only one"),
  ]);
  expect([report.reached, report.total.points < 60]).toEqual([false, true]);
  const thin = gradeChanged(
    "twitter",
    {
      dataModel: "users(id pk, a)\ntweets(id pk, a)\nfollowers(id pk, a)\nfeedEntries(id pk, a)",
    },
    { edition: 1 },
  );
  expect([thin.design?.missedGates, thin.emptyParts, thin.total.points]).toEqual([
    [],
    ["dataModel"],
    59,
  ]);
});

test("a claim lifts a gate only in the total with claims", () => {
  const ruling = {
    id: "design.question.timeout",
    ruling: "accept",
    by: "coach",
    at: "",
    text: "timeout: a",
  } as const;
  const report = gradeChanged("payments", { questions: "timeout: a" }, { rulings: [ruling] });
  expect([report.reached, report.claimed?.reached, report.claimed?.points]).toEqual([
    false,
    true,
    100,
  ]);
});

test("each tier of caches is filled on its own misses", () => {
  expect(stepsOf(judgeChanged("global-cdn", {}), "fetch").slice(-2)).toEqual([
    expect.stringContaining("to Shield cache (on a miss: 1%"),
    expect.stringContaining("to Edge cache (on a miss: 10%"),
  ]);
});
