import { expect, test } from "vitest";
import { judgeEnglish, stepsOf } from "../../fixtures/design-sheet.ts";

const steps = (slug: string, request: string, ...lines: string[]): string[] =>
  stepsOf(judgeEnglish(slug, { requests: { [request]: lines.join("\n") } }), request);

test.each([
  ["Feed service: hot tweets from local cache", ["reads tweets"]],
  ["Feed service: hot tweets from in-process LRU (5 s TTL)", ["reads tweets"]],
  ["Feed service: read followed celebrities' recent tweets from memory", ["reads tweets"]],
  ["Tweet cache: pre-warm with the new tweet", ["writes tweets"]],
  ["Tweet cache: SETEX tweet:{id}, TTL capped at expires_at", ["writes tweets"]],
  ["Tweets DB: load the tweet, check not cancelled", ["reads tweets"]],
  ["Tweets DB: insert tweet, expires in 10 min", ["writes tweets"]],
  ["Tweets DB: insert tweet, insert audit row", ["writes tweets", "writes audit row"]],
  ["Tweets DB: check tweets, add if new", ["reads tweets", "writes tweets"]],
  ["Feed cache: LPUSH feed:{follower} tweet_id + LTRIM 800", ["writes feeds"]],
])("%s", (call, expected) => {
  const read = steps("twitter", "feed", "Client->>Feed service: feed", `Feed service->>${call}`);
  expect(read.slice(1).map((it) => /^Feed service (.*?) (?:from|to) /.exec(it)?.[1])).toEqual(
    expected,
  );
});

test("a CDN is asked for the file that it fetches on a miss", () => {
  const origin = ["opt edge miss", "CDN->>Media store: GET image", "end"];
  expect(steps("twitter", "view", "Client->>CDN: GET /abc/640.jpg", ...origin)).toEqual([
    "Client reads media from CDN",
    "CDN reads media from Media store (on a miss: 5%)",
  ]);
});

test("a long poll receives a message, and a delete acknowledges it", () => {
  const calls = ["long poll ReceiveMessage", "delete message"];
  const read = steps("job-scheduler", "execute", ...calls.map((it) => `Worker->>Run queue: ${it}`));
  expect(read.join("\n")).toMatch(/^Run queue delivers to Worker\n[^]*acknowledges the message/);
});

test("a lock is taken on a hit too, and a Bloom command asks the filter", () => {
  const calls = ["read hosts", "SET host:{name} NX", "BF.EXISTS url"];
  const [read, ...rest] = calls.map((it) => `Fetcher->>Seen filter: ${it}`);
  const miss = "Fetcher->>Crawl DB: read hosts";
  expect(steps("web-crawler", "crawl", read!, miss, ...rest).slice(2)).toEqual([
    "Fetcher writes hosts to Seen filter",
    "Fetcher reads seen from Seen filter (×50)",
  ]);
});

test("a lost hold is rare, and a window is a batch", () => {
  const refund = ["opt hold was lost", "Booking service->>Provider: refund", "end"];
  expect(steps("ticket-booking", "buy", "Fan->>Booking service: buy", ...refund)[1]).toContain(
    "after a failure",
  );
  const write = "Merger->>Counts DB: upsert counts per 1-minute tumbling window";
  expect(steps("ad-click-aggregation", "click", "Click log-)Merger: go", write)[1]).toContain(
    "every 1 min",
  );
});

test("a timer does not hide the last name of a write", () => {
  const boxes = "| Host | client |\n| Intake | service |\n| Bucket | object |";
  const ship = "Host->>Intake: ship\nIntake->>Bucket: write logs + pointers every 5 s";
  expect(
    stepsOf(judgeEnglish("log-pipeline", { boxes, requests: { ship } }), "ship").join(),
  ).toContain("writes pointers");
});

test("a cache may fetch its misses from the provider", () => {
  const lines = [
    "Visitor->>Edge: get",
    "Edge->>Edge cache: read files",
    "opt miss",
    "Edge cache->>Origin: fetch files",
    "end",
  ];
  expect(steps("global-cdn", "fetch", ...lines).at(-1)).toBe(
    "Edge cache calls Origin (on a miss: 10%)",
  );
});

test("a gateway that reads a database is asked whether it is a service", () => {
  const requests = { fetch: "Visitor->>Edge: get\nEdge->>Control DB: read sites" };
  const { checks } = judgeEnglish("global-cdn", { boxes: "| Edge | gateway |", requests });
  expect(checks[0]!.faults).toMatchObject([{ isQuestion: true, rule: "gateway-reaches-store" }]);
});

test.each([
  "write inventory if sold < total on every night + bookings + outbox, one transaction",
  "write inventory + bookings + outbox in one transaction",
])("%s has three writes, and no timer", (text) => {
  const boxes = "| Me | client |\n| Desk | service |\n| Ledger | sql |";
  const requests = { book: `Me->>Desk: book\nDesk->>Ledger: ${text}` };
  const read = stepsOf(judgeEnglish("hotel-booking", { boxes, requests }), "book").join();
  expect(read).toMatch(/writes inventory.*writes bookings.*writes outbox/);
  expect(read).not.toContain("every");
});
