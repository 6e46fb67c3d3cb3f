import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { answered, objectionsTo, offeredFor, reviewOf } from "../../../fixtures/api-review.ts";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";

/** What an operation's check finds in our answer, once these lines stand in for ours. */
function findings(slug: string, id: string, lines: string): string[] {
  const others = loadSystem(PACKAGE_ROOT, slug).operations.filter((it) => it.id !== id);
  const api = [...others.map(({ http }) => http), lines].join("\n");
  const { checks } = gradeChanged(slug, { api }).design!;
  return checks.find((it) => it.id === `api.${id}`)?.faults.map(({ rule }) => rule) ?? [];
}

describe("a reading in the candidate's favor", () => {
  const api = "POST /tweets {blurb, nonce} -> {id}";

  test("stands, and is reported", () => {
    expect(reviewOf("twitter", api).verdict.operations[0]).toMatchObject({
      credit: 1,
      readings: [
        { role: "text", field: "blurb", isAssumed: true },
        { role: "idempotency key", field: "nonce", isAssumed: false },
        { role: "tweet ID", field: "id", isAssumed: false },
      ],
    });
  });

  test.for([
    ["the text is not blurb", "operation-lacks-input"],
    ["the operation is not POST /tweets", "operation-missing"],
  ])("can be corrected: %s", ([note, rule]) => {
    expect(objectionsTo("twitter", `${api}\n// postTweet: ${note}`, "postTweet")).toEqual([rule]);
  });
});

test("a name that only seems to have another purpose is offered", () => {
  expect(offeredFor("twitter", "GET /feed?last=&limit=", "getNewsfeed")).toEqual([
    "last",
    "elsewhere",
    "none of these",
  ]);
});

test.for([
  ["url-shortener", "createUrl", "POST /urls {url, ttl} -> {tiny}", "tiny"],
  ["twitter", "postTweet", "POST /tweets {text, uid} -> {id}", "uid"],
])("%s, %s as %j: kata asks about %s before it fails the line", ([slug, id, api, field]) => {
  expect(offeredFor(slug!, api!, id)).toEqual([field, "elsewhere", "none of these"]);
  expect(objectionsTo(slug!, answered(slug!, api!, [field!], id), id)).toEqual([]);
});

test("an operation outside the core is not missing once its line is ruled out", () => {
  const { operations } = loadSystem(PACKAGE_ROOT, "twitter");
  const core = operations.filter(({ id }) => ["postTweet", "getNewsfeed"].includes(id));
  const { id } = operations.find(({ http }) => http.includes("/search"))!;
  const api = [...core.map(({ http }) => http), "GET /search?password= -> {people}"].join("\n");
  const passes = (note: string): boolean =>
    gradeChanged("twitter", { api: api + note, requests: { search: "", follow: "" } }).reached;
  expect(passes("")).toBe(false);
  expect(passes(`\n// ${id}: the operation is not GET /search`)).toBe(true);
});

test("a line with the right name does not fail while another line may be meant", () => {
  const api = "POST /rides {note} -> 201\nPOST /hails {pickup, dropoff, nonce} -> 201 {id}";
  const done = answered("uber", api, ["POST /hails"], "requestRide");
  expect(objectionsTo("uber", done, "requestRide")).toEqual([]);
});

test("one answer about a cursor covers every list", () => {
  const api = "GET /feed?offset=&limit=\nGET /search?q=&offset=";
  const asked = (text: string) =>
    objectionsTo("twitter", text).filter((it) => it.includes("ask-page"));
  expect(asked(api)).toHaveLength(1);
  expect(asked(answered("twitter", api, ["by a count"], "getNewsfeed"))).toEqual([]);
});

test("a field that a step names as the idempotency key needs no second answer", () => {
  const api = "POST /tweets {text, stamp} -> 201 {id}";
  const lacking = (attributes: string) =>
    gradeChanged("twitter", {
      api,
      requests: { post: `Client->>API: write tweets [${attributes}]` },
    }).api.operations[0]?.lacking;
  expect(lacking("key=caller")).toEqual(["the idempotency key"]);
  expect(lacking("key=caller, column=stamp")).toEqual([]);
});

const PAY = "POST /payments {idempotencyKey, orderId, cardToken";
const TRIP = "POST /rides/{id}/start -> 200";

test.for([
  [
    "twitter",
    "postTweet",
    "POST /tweets {text, clientUserId} -> {id}",
    ["ask-unshown-field", "ask-whose-id"],
  ],
  [
    "twitter",
    "postTweet",
    "POST /tweets {text, client_device_id} -> {id}",
    ["ask-operation-input"],
  ],
  ["twitter", "postTweet", "POST /tweets {text, clientTweetId} -> {id}", []],
  ["twitter", "postTweet", "POST /tweets {text, deduplication_id} -> {id}", []],
  ["twitter", "getNewsfeed", "GET /feed?afternoon= -> {tweets}", ["ask-operation-input"]],
  ["twitter", "getNewsfeed", "GET /feed?after_id= -> {tweets}", []],
  ["payments", "createPayment", `${PAY}, saved_card_cvv} -> {id}`, ["ask-input-value"]],
  ["payments", "createPayment", `${PAY}, cvv_token} -> {id}`, []],
  [
    "url-shortener",
    "getUrl",
    "GET /{key} -> 301, Cache-Control: max-age=31536000",
    ["operation-kept-too-long"],
  ],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age: 2 minutes", ["operation-kept-too-long"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=24 hrs", ["operation-kept-too-long"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=1.5h", ["operation-kept-too-long"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=1m30s", ["operation-kept-too-long"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=one day", ["operation-kept-too-long"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=24*60*60", ["operation-kept-too-long"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=24 huors", ["max-age-unreadable"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=1 fortnight", ["max-age-unreadable"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=1 private", []],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=30 always", []],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=2q", ["max-age-unreadable"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=0.5 min", []],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=0 always", []],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=60 private", []],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=60 s-maxage=600", []],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=60 Status: ok", []],
  ["url-shortener", "getUrl", "GET /{key} -> 302, max-age=1 Year", ["operation-kept-too-long"]],
  ["url-shortener", "getUrl", "GET /{key} -> 302, Cache-Control: no-cache, max-age=600", []],
  ["url-shortener", "getUrl", "GET /{key} -> 301, max-age=60, s-maxage=600", []],
  [
    "ad-click-aggregation",
    "click",
    "GET /click?token= -> 301, max-age=5",
    ["operation-kept-too-long"],
  ],
  ["uber", "tripState", `${TRIP}\nGET /rides/{id}/end -> 200`, ["ask-further-operation"]],
  [
    "uber",
    "tripState",
    `${TRIP}\nGET /rides/{id}/end\n// tripState: the further operation is GET /rides/{id}/end`,
    ["operation-writes-by-get"],
  ],
  [
    "uber",
    "tripState",
    `${TRIP}\nGET /rides/{id}/end\n// tripState: the further operation is not GET /rides/{id}/end`,
    [],
  ],
  ["uber", "tripState", `${TRIP}\nGET /rides/{id}/receipt -> 200`, []],
  ["uber", "tripState", `${TRIP}\nPOST /rides/{id}/end -> 301`, []],
] as const)("%s, %s as %j: kata finds %j", ([slug, id, lines, rules]) => {
  expect(findings(slug, id, lines)).toEqual(rules);
});

test.for([
  ["max-age=86400; 404 no-store", ["operation-kept-too-long"]],
  ["max-age=500, no-cache", []],
] as const)("a redirect with %s gets %j", ([header, rules]) => {
  expect(findings("url-shortener", "getUrl", `GET /{key} -> 302, ${header}`)).toEqual(rules);
});
