import { expect, test } from "vitest";
import { answered, objectionsTo, reviewOf } from "../../../fixtures/api-review.ts";
import { type Changes, gradeAsking } from "../../../fixtures/design-sheet.ts";

const PAY = "POST /payments {idempotencyKey, orderId, amount";
const STAY = "GET /search?city=&cursor=";
const PURCHASE = "POST /holds/{id}/purchase";

test.each([
  ["ad-click-aggregation", "click", "GET /click?adId= -> 302", "lacks-input"],
  ["ad-click-aggregation", "getTop", "GET /top-ads?limit= -> {ads}", "lacks-input"],
  ["proximity-service", "search", "GET /search?radius&cursor -> {places}", "lacks-input"],
  ["hotel-booking", "search", `${STAY}&checkIn= -> {hotels}`, "lacks-input"],
  ["hotel-booking", "book", "POST /bookings {dateRange, nonce, total} -> {id}", "lacks-input"],
  ["netflix", "streamVideo", "GET /videos/{id}/stream -> 200", "lacks-output"],
  ["file-sync", "commit", "POST /commits {fileID, chunkHashes} -> 201 {version}", "lacks-input"],
  ["payments", "createPayment", `${PAY}, cardNumber, cvv} -> {id}`, "takes-too-much"],
  ["llm-inference", "getUsage", "GET /usage?from=&password= -> {tokens}", "takes-too-much"],
])("%s refuses %s as %j: %s", (slug, id, api, rule) => {
  expect(objectionsTo(slug, api, id)).toEqual([`operation-${rule}`]);
});

test.each([
  ["ad-click-aggregation", "click", "GET /click?token= -> 302"],
  ["hotel-booking", "search", `${STAY}&dateRange= -> {hotels}`],
  ["payments", "createPayment", `${PAY}, cardToken} -> {id}`],
  ["ticket-booking", "confirm", `${PURCHASE} {expectedTotal} -> {bookingId}`],
  ["shopping-cart", "setItem", "PUT /cart/items/{id} {quantity}"],
  ["shopping-cart", "setItem", "POST /cart/items {productId, delta, requestId}"],
  ["shopping-cart", "getCart", "GET /users/{id}/cart -> 200 {items}, 403"],
  ["file-sync", "share", "POST /folders/{id}/shares {email, role}"],
  ["twitter", "postTweet", "Chirp(text, once_tag) -> {id}"],
])("%s accepts %s as %j without a question", (slug, id, api) => {
  expect(objectionsTo(slug, api, id)).toEqual([]);
});

const CHARGED = "the amount that the server charges";
const COMPARED = "an amount that the server compares with its own";
const TAKEN_ON_TRUST = "the caller";
const VERIFIED = "the caller again";

test.each([
  ["ticket-booking", "confirm", `${PURCHASE} {amount} -> {bookingId}`, CHARGED, COMPARED],
  [
    "payments",
    "createPayment",
    `${PAY}, cardNumber} -> {id}`,
    "the card's number or security code",
    "a token from the payment provider",
  ],
  ["uber", "tripState", "POST /rides/{id}/start\nPOST /rides/{id}/end {fare}", CHARGED, COMPARED],
  [
    "llm-inference",
    "generate",
    "POST /completions {model, prompt, tier} -> 200 SSE",
    "a claim of the client, which the server believes",
    "something else",
  ],
  [
    "shopping-cart",
    "setItem",
    "POST /cart/items {productId, quantity}",
    "a second change",
    "nothing, since it sets the same value again",
  ],
  [
    "whatsapp",
    "sendMessage",
    "sendMessage(chat, speaker_ref, text, nonce)",
    TAKEN_ON_TRUST,
    VERIFIED,
  ],
  [
    "twitter",
    "postTweet",
    "POST /tweets {chirper_ref, text, nonce} -> {id}",
    TAKEN_ON_TRUST,
    "nobody",
  ],
  [
    "collaborative-editor",
    "submitEdit",
    "POST /docs/{id}/edits {editId, fullText}",
    "the whole file or document",
    "only one part or one change",
  ],
  [
    "shopping-cart",
    "setItem",
    "POST /cart/items {productId, delta}",
    "a second change",
    "nothing, since it sets the same value again",
  ],
  [
    "twitter",
    "follow",
    "POST /follows {followeeId, toggle}",
    "a second change",
    "nothing, since it sets the same value again",
  ],
  ["whatsapp", "joinGroup", "POST /groups/{id}/members {userId}", TAKEN_ON_TRUST, "somebody else"],
  ["shopping-cart", "getCart", "GET /cart?userId= -> {items}", TAKEN_ON_TRUST, VERIFIED],
])("%s judges %s as %j by the answer", (slug, id, api, wrong, right) => {
  const after = (answer: string) => objectionsTo(slug, answered(slug, api, [answer], id), id);
  expect(after(wrong)).toEqual([expect.stringMatching(/^operation-/)]);
  expect(after(right)).toEqual([]);
});

test("one answer about a user ID settles every operation that takes it", () => {
  const api = "GET /cart?userId= -> {items}\nPUT /cart/items/{id} {userId, quantity}";
  const asked = (text: string) =>
    objectionsTo("shopping-cart", text).filter((it) => it.endsWith("ask-whose-id"));
  expect(asked(api)).toHaveLength(1);
  expect(asked(answered("shopping-cart", api, [VERIFIED], "setItem"))).toEqual([]);
  const trusted = answered("shopping-cart", api, [TAKEN_ON_TRUST], "setItem");
  expect(asked(trusted)).toEqual([]);
  // The repair of one operation does not excuse the other.
  const halfRepaired = trusted.replace("{userId, ", "{");
  expect(objectionsTo("shopping-cart", halfRepaired, "getCart")).toEqual([
    "operation-believes-caller",
  ]);
});

test("a detail under an unusual name costs no points", () => {
  const { verdict } = reviewOf("rate-limiter", "POST /check {key} -> {allowed, come_back_in}");
  expect(verdict.operations[0]).toMatchObject({ credit: 1, lacking: [] });
});

test("a field is asked about if the data model says that it holds the sender", () => {
  const asked = (dataModel: string) =>
    reviewOf("whatsapp", "sendMessage(chat, quill, text, nonce)", dataModel)
      .operations.flatMap(({ findings }) => findings)
      .some(({ rule }) => rule === "ask-whose-id");
  expect(asked("")).toBe(false);
  expect(asked("notes.quill holds the sender (senderID).")).toBe(true);
});

test("an answer that relies on a token needs a token in the API", () => {
  const faults = (changes: Changes) =>
    gradeAsking("payments", { ...changes, questions: "card: a" }).design.checks.find(
      ({ id }) => id === "question.card",
    )?.faults;
  expect(faults({})).toEqual([]);
  expect(faults({ api: `${PAY}} -> 201 {id}` })).toHaveLength(1);
});
