import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { answered, objectionsTo, offeredFor, reviewOf } from "../../../fixtures/api-review.ts";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";

test.for([
  ["twitter", "postTweet", "POST /tweets {text, nonce} -> 201"],
  ["twitter", "getNewsfeed", "GET /feed -> {tweets, nextCursor}"],
  ["url-shortener", "createUrl", "shorten(url, ttl)"],
  ["payments", "refund", "POST /payments/{id}/refunds Idempotency-Key"],
  ["job-scheduler", "createJob", "rpc Schedule(task_id, cron, payload) returns (task_id)"],
  ["netflix", "streamVideo", "GET /videos/{id}/manifest.mpd"],
  ["netflix", "startUpload", "PATCH /uploads/{id} -> 204 {offset}\nPOST /uploads -> 201 {id}"],
  ["uber", "requestRide", "POST /rides {pickup, goal, carType, nonce}"],
])("%s, %s as %j needs no question, and earns all its points", ([slug, id, api]) => {
  const { operations } = reviewOf(slug!, api!).verdict;
  expect(objectionsTo(slug!, api!, id)).toEqual([]);
  expect(operations.find((it) => it.id === id)?.credit).toBe(1);
});

describe.for([
  ["notification-service", "send", "POST /notifications {to, body, channel}", "unsafe-to-retry"],
  ["twitter", "getNewsfeed", "GET /feed -> {tweets}", "returns-everything"],
  [
    "hotel-booking",
    "book",
    "POST /bookings {room, total, nonce, voucher_id, checkIn}",
    "lacks-input",
  ],
  ["url-shortener", "createUrl", "POST /urls {url, ttl} -> 201", "lacks-output"],
  ["rate-limiter", "setRule", "isAllowed(key) -> allowed", "missing"],
] as const)("what %s does not show for %s", ([slug, id, api, rule]) => {
  const review = (text: string) =>
    reviewOf(slug, text).operations.find((it) => it.operation.id === id)!.findings;

  test("is asked about, without names that cannot be meant", () => {
    expect(offeredFor(slug, api, id)).toEqual(["elsewhere", "nowhere"]);
  });

  test("may be elsewhere", () => {
    expect(review(answered(slug, api, ["elsewhere"], id))).toEqual([]);
  });

  test("fails once it is said to be nowhere", () => {
    expect(review(answered(slug, api, ["nowhere"], id))).toMatchObject([
      { rule: `operation-${rule}` },
    ]);
  });
});

test("what is said to be elsewhere earns nothing, and does not do for a key that the steps rely on", () => {
  const ours = loadSystem(PACKAGE_ROOT, "twitter").operations.map(({ http }) => http);
  const terse = ours.join("\n").replace("{clientId, ", "{");
  const { api, design } = gradeChanged("twitter", {
    api: `${terse}\n// postTweet: the idempotency key is elsewhere`,
  });
  expect([api.points, design?.missedGates]).toEqual([9, ["api.postTweet"]]);
});

test("answers alone are no API", () => {
  expect(reviewOf("twitter", "// postTweet: the operation is elsewhere").verdict.points).toBe(0);
});

test("a read that was guessed to be a write is still offered as a read", () => {
  expect(offeredFor("typeahead", "GET /search?q= -> {words}", "suggest")).toContain("GET /search");
});

describe("the labels of a request's steps", () => {
  const verdictOn = (slug: string, id: string, api: string, requests: Record<string, string>) =>
    gradeChanged(slug, { api, requests }).api.operations.find((it) => it.id === id);

  test("tell which line is meant", () => {
    const sale = "POST /v2/sales {holdId, token} -> {bookingId}";
    const api = `POST /payments/{id}/confirm -> {status}\n${sale}`;
    const buy = "Client->>API: POST /sales";
    expect(verdictOn("ticket-booking", "confirm", api, { buy })?.evidence).toBe(sale);
  });

  test("tell a paged list from the poll before it", () => {
    const api = "poll(cursor) -> changed\nlist(cursor, limit) -> rows";
    const fetch = "Client->>API: poll\nClient->>API: list";
    expect(verdictOn("file-sync", "getChanges", api, { fetch })?.evidence).toMatch(/^list/);
  });

  test("supply an input that the line leaves out", () => {
    const post = "Client->>API: POST /tweets (text, idempotency key)";
    expect(verdictOn("twitter", "postTweet", "POST /tweets {text}", { post })?.credit).toBe(1);
  });
});

test.for([
  ["GET /search -> 201", []],
  ["GET /search?q=&password=", ["operation-takes-too-much"]],
] as const)("outside the core, %j fails only by what is unsafe", ([line, rules]) => {
  const api = `POST /tweets {text, nonce}\nGET /feed?cursor=\n${line}`;
  const { checks } = gradeChanged("twitter", { api, requests: { search: "" } }).design!;
  const faults = checks.find(({ id }) => id === "api.search")?.faults ?? [];
  expect(faults.map(({ rule }) => rule)).toEqual(rules);
});

test.for([
  ["// postTweet: the text is text", []],
  ["// postTweet: called by the app", []],
  ["// postTweet: text is blurb", ["api-answer-unread"]],
  ["// postTweet: the wording is text", ["api-answer-unread"]],
  ["// postTweet: the text is blurb", ["api-answer-unused"]],
  ["// postTweet: the operation is POST /chirps", ["api-answer-unused"]],
] as const)("the comment %j gets the remarks %j", ([comment, rules]) => {
  const { remarks } = reviewOf("twitter", `POST /tweets {text, nonce}\n${comment}`).verdict;
  expect(remarks.map(({ rule }) => rule)).toEqual(rules);
});
