import { describe, expect, it } from "vitest";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";

function operationIn(slug: string, id: string, api: string) {
  return gradeChanged(slug, { api }).api.operations.find((operation) => operation.id === id)!;
}

function rulesFor(slug: string, id: string, api: string): string[] {
  const rules = operationIn(slug, id, api).diagnostics.map(({ rule }) => rule);
  return rules.filter((rule) => rule !== "operation-may-lack");
}

describe("the line of an operation", () => {
  it("is the line that says what the operation is about", () => {
    const api = "getNewMessages(cursor) -> messages\ngetOldMessages(lineId, seqNo) -> messages";
    expect(operationIn("whatsapp", "getMessages", api).evidence).toMatch(/^getOldMessages/);
    expect(rulesFor("whatsapp", "getMessages", api)).toEqual([]);
  });

  it("is not the line that only hands out an upload URL", () => {
    const api = "POST /media/upload-url -> {uploadUrl}\nPOST /posts {blob_key(s), caption}";
    const { evidence, readings } = operationIn("photo-sharing", "postPhoto", api);
    expect(evidence).toMatch(/^POST \/posts/);
    expect(readings).toMatchObject([{ role: "photo", field: "blob_key" }]);
  });

  it("can be corrected in a question about a field", () => {
    const api = "GET /chats/{id}/messages -> {messages}\nGET /history -> {messages}";
    const faults = gradeChanged("whatsapp", { api }).design!.checks.flatMap((it) => it.faults);
    const adds = faults.flatMap(({ choices = [] }) => choices.map((choice) => choice.adds));
    expect(adds).toContainEqual(expect.stringMatching(/getMessages: the operation is GET/));
  });
});

describe("an input", () => {
  it.each([
    ["tenantId", []],
    ["billing_profile_id", []],
    ["preferred_driver_id", []],
    ["profile_id", ["ask-whose-id"]],
  ])("called %s gets the questions %j", (field, rules) => {
    const api = `POST /rides {idempotencyKey, pickup, destination, ${field}} -> 201 {id}`;
    expect(rulesFor("uber", "requestRide", api)).toEqual(rules);
  });

  it("is offered as the idempotency key if it numbers the client's requests", () => {
    const api = "POST /v1/tweets {deviceSeq, content, price} -> 201 {tweetID}";
    const { checks } = gradeChanged("twitter", { api }).design!;
    const [question] = checks.find(({ id }) => id === "api.postTweet")!.faults;
    const answers = question!.choices!.map(({ answer }) => answer);
    expect(answers).toEqual(["deviceSeq", "elsewhere", "none of these"]);
  });

  it("need not be repeated in each message of a socket", () => {
    const edit = "socket sendOp {opId, baseSequenceNumber, mutation}";
    const ask = (api: string) => rulesFor("collaborative-editor", "submitEdit", api);
    expect(ask(`socket connect {docId}\n${edit}`)).toEqual([]);
    expect(ask(edit)).toContain("ask-operation-input");
  });
});

it("reports no reading of a response that the line leaves out", () => {
  const api = "GET /videos/{id}/comments?cursor=";
  const { readings } = operationIn("live-comments", "listComments", api);
  expect(readings!.map(({ field }) => field)).toEqual(["id", "cursor"]);
});

it("takes the only write that is left, if its name has a verb and an object of the operation", () => {
  const lineIn = (api: string) => operationIn("payments", "createPayment", api).evidence;
  expect(lineIn("CreateDebitOrder(order_id, token) -> status")).toMatch(/^CreateDebitOrder/);
  expect(lineIn("VoidDebitOrder(order_id, token) -> status")).toBeUndefined();
});

it("lets a read share the line of another operation", () => {
  const answers = ["check", "getUsage"].map((id) => `// ${id}: the operation is POST /hits`);
  const api = ["POST /hits {key, cost} -> {allowed, remaining}", ...answers].join("\n");
  expect(operationIn("rate-limiter", "getUsage", api).evidence).toMatch(/^POST \/hits/);
});

it("takes one of two like IDs for the idempotency key, and the other for the payment", () => {
  const line = "POST /refunds {order_id, original_order_id, amount} -> 201";
  const api = `${line}\n// refund: the idempotency key is order_id`;
  expect(operationIn("payments", "refund", api).readings).toMatchObject([
    { role: "payment ID", field: "original_order_id" },
    { role: "idempotency key", field: "order_id" },
    { role: "amount" },
  ]);
  const faults = gradeChanged("payments", { api: line }).design!.checks.flatMap((it) => it.faults);
  const adds = faults.flatMap(({ choices = [] }) => choices.map((choice) => choice.adds));
  expect(adds).toContain("// refund: the idempotency key is order_id");
});

it("does not offer a workspace's ID as the only idempotency key", () => {
  const api = "POST /documents/{id}/edits {workspaceId, change} -> 200";
  expect(rulesFor("collaborative-editor", "submitEdit", api)).toEqual(["ask-unshown-field"]);
});
