import { expect, test } from "vitest";
import { findBox, readBoard } from "../../designs/syntax/board/read-board.ts";
import { addPickedStep } from "./add-step.ts";
import { pointArrow, relayChanges } from "./arrow-actions.ts";
import { putCache, tablesReadAlong } from "./put-cache.ts";
import { setReplyStatus, statusOf } from "./change-reply.ts";
import {
  canJoinPrevious,
  joinPrevious,
  moveToCaller,
  setOperation,
  setStepNote,
  splitPart,
} from "./change-step.ts";
import { setValues } from "./change-statement.ts";
import { typedComparison, valueChoices } from "./value-choices.ts";
import { stored } from "./fixtures/pick-steps.ts";
import { linesIn, placeAt, sheetWith } from "./fixtures/sample-place.ts";
import { sentenceOf } from "./sentence.ts";
import { boxTargets } from "./step-targets.ts";

const CALL = "Client->>Tweet service: post";
const TO_DB = "Tweet service->>Tweets DB:";
const [READ, WRITE] = [`${TO_DB} read tweets`, `${TO_DB} write tweets`];
const SEND = "Tweet service->>Kafka: send";
const DELIVER = "Kafka-)Fan-out: deliver";
const ARROW = { from: "Tweet service", to: "Tweets DB" };

const lastOf = (...lines: string[]) => placeAt(sheetWith(CALL, ...lines), -1);
const stepsOf = (text: string) => linesIn(text).slice(1);

test("a new step goes exactly where it was asked for", () => {
  const place = { ...lastOf(READ, SEND), at: 2 };
  const added = addPickedStep(place, { ...ARROW, verb: "insert", data: "tweets" });
  expect(stepsOf(stored(added))).toEqual([READ, `${TO_DB} insert tweets`, SEND]);
});

test("a queue can be acknowledged only by the box that it has delivered to", () => {
  const place = { ...lastOf(SEND, DELIVER), at: 3 };
  const verbsOf = (caller: string) =>
    boxTargets(place, findBox(readBoard(place.text), caller)).find(
      ({ box }) => box.name === "Kafka",
    )?.verbs;
  expect(verbsOf("Fan-out")).toContain("ack");
  expect(verbsOf("Tweet service")).toEqual(["send"]);
});

test("a new verb keeps the clauses that it can have", () => {
  const place = lastOf(`${WRITE} [id=uuid, ttl=1m] my note`);
  const changed = (verb: string) => stepsOf(stored(setOperation(place, { verb, data: "tweets" })));
  expect(changed("upsert")).toEqual([
    `${TO_DB} upsert tweets with a UUID, with a TTL of 1m // my note`,
  ]);
  expect(changed("read")).toEqual([`${READ} with a TTL of 1m // my note`]);
});

test("a step that another box makes is reached first", () => {
  const moved = moveToCaller(lastOf(`${WRITE} [id=uuid]`), "Feed service");
  expect(stepsOf(stored(moved)).at(-1)).toBe("Feed service->>Tweets DB: write tweets [id=uuid]");
  expect(moved.result!.diagram.steps.at(-2)!.to).toBe("Feed service");
});

test("a note is never read as a clause", () => {
  const text = stored(setStepNote(lastOf(WRITE), "with a lock [guard=lock]"));
  expect(placeAt(text, -1).at.reading.parts[0]!.attributes.size).toBe(0);
});

test("a value adds its column, and is offered from then on", () => {
  const place = lastOf(WRITE);
  const text = stored(setValues(place, "set", [typedComparison(place, "set", "sent = false")!]));
  expect(stepsOf(text)).toEqual([`${WRITE} set sent = false`]);
  expect(valueChoices(placeAt(text, -1), "where", "sent")[0]).toEqual({ text: "false" });
});

test.for([
  ["set", "status = busy", "status = 'busy'"],
  ["set", "sent is false", "sent = false"],
  ["set", "version = version + 1", "version = version + 1"],
  ["set", "age > 3", undefined],
  ["where", "age >= 3", "age >= 3"],
  ["where", "owner != null", "owner is not null"],
  ["where", "id = (:ids)", "id in (:ids)"],
  ["where", "a = 1 and b = 2", undefined],
  ["where", "a = 1 +", undefined],
] as const)("typed into %s, %s is %s", ([clause, typed, text]) => {
  expect(typedComparison(lastOf(WRITE), clause, typed)?.text).toBe(text);
});

test.for([
  [`${WRITE} [id=uuid]`, `${TO_DB} write outbox`],
  [READ, `${WRITE} [guard=lock]`],
  [WRITE, `${TO_DB} delete tweets`],
])("%s and %s join in one transaction, and split again", (lines) => {
  const { result } = joinPrevious(lastOf(...lines));
  expect(stepsOf(result!.text)).toEqual([lines.join("").replace(/(?<=.)Tweet service.*?:/, " +")]);
  expect(stepsOf(stored(splitPart({ ...result!, part: 1 })))).toEqual(lines);
});

test("a transaction around a queue can be built, and one with a call from elsewhere cannot", () => {
  expect(stepsOf(stored(joinPrevious(lastOf(WRITE, SEND))))).toEqual([
    WRITE,
    `${SEND} in the previous transaction`,
  ]);
  expect(canJoinPrevious(lastOf(WRITE))).toBe(false);
});

test("joining keeps both notes, and does not change when a step runs", () => {
  const joined = joinPrevious(lastOf(`${WRITE} [] first`, `${TO_DB} write outbox [] second`));
  expect(stepsOf(stored(joined)).join()).toContain("first, second");
  const unawaited = "Tweet service-)Tweets DB: write outbox";
  expect(stepsOf(stored(joinPrevious(lastOf(WRITE, unawaited))))).toEqual([
    WRITE,
    `${unawaited} in the previous transaction`,
  ]);
});

test("a cache adds the read, the read on a miss and the fill", () => {
  const text = sheetWith(CALL, READ, SEND);
  expect(tablesReadAlong(text, ARROW)).toEqual(["tweets"]);
  expect(stepsOf(putCache(text, { box: ARROW.to, name: "tweets" }, "Feed cache"))).toEqual([
    "Tweet service->>Feed cache: read tweets",
    "opt miss",
    READ,
    "Tweet service-)Feed cache: write tweets",
    "end",
    SEND,
  ]);
});

test("an arrow's steps, and what its target did next, go to the new target", () => {
  const relay = "Tweets DB-)Kafka: relay";
  const text = pointArrow(sheetWith(CALL, WRITE, relay, DELIVER), ARROW, "Spare DB");
  expect(stepsOf(text)).toEqual(
    [WRITE, relay, DELIVER].map((it) => it.replace("Tweets DB", "Spare DB")),
  );
});

test("a store's changes reach the queue before it delivers", () => {
  const { text, diagram } = lastOf(WRITE, SEND, DELIVER);
  expect(stepsOf(relayChanges(text, diagram, "Tweets DB", "Kafka"))).toEqual([
    WRITE,
    SEND,
    "Tweets DB-)Kafka: relay",
    DELIVER,
  ]);
});

test("a pick in a transaction leaves the other writes to its table alone", () => {
  const later = [SEND, `${TO_DB} write outbox [set=sent:true]`];
  const joined = joinPrevious(
    placeAt(sheetWith(CALL, WRITE, `${TO_DB} write outbox`, ...later), 2),
  );
  expect(stepsOf(stored(joined))).toEqual([`${WRITE} + write outbox`, ...later]);
  const place = { ...placeAt(sheetWith(CALL, `${WRITE} + write drafts`, ...later), 1), part: 1 };
  const changed = setOperation(place, { verb: "write", data: "outbox" });
  expect(stepsOf(stored(changed))).toEqual([`${WRITE} + write outbox`, ...later]);
});

test("joining and splitting keep the timing that a label states", () => {
  const timingsIn = (text: string) =>
    [-2, -1].map((at) => sentenceOf(placeAt(text, at)).parts[0]!.clauses[0]?.text);
  const joined = joinPrevious(lastOf(WRITE, `${TO_DB} write outbox, after the reply`));
  expect(timingsIn(stored(joined)).at(-1)).toBe("after the reply");
  const place = lastOf(READ, `${WRITE}, on a miss + write outbox`);
  expect(timingsIn(stored(splitPart({ ...place, part: 1 })))).toEqual([
    "only on a miss",
    "only on a miss",
  ]);
});

test("another table keeps the kind of write", () => {
  const changed = setOperation(lastOf(`${WRITE} [mode=merge]`), { verb: "write", data: "drafts" });
  expect(stepsOf(stored(changed))).toEqual([`${TO_DB} write drafts as a merge`]);
});

test("a new verb and a split keep the words that are shown as the note", () => {
  const place = lastOf(`${WRITE} (the draft) + write outbox [] a#59; b`);
  const { note } = sentenceOf(place);
  expect(note).toContain("draft");
  const changed = setOperation(place, { verb: "delete", data: "tweets" });
  expect(sentenceOf(changed.result!).note).toBe(note);
  const split = stored(splitPart({ ...place, part: 1 }));
  expect(sentenceOf(placeAt(split, -2)).note).toBe(note);
});

test.for([
  ["201", "202", "202"],
  ["200 [ttl=1h] the feed", "404", "404 [ttl=1h] the feed"],
  ["reply [ttl=1h]", "301", "reply cached in the browser forever // 301"],
  ["302", "301", "301"],
  ["302", "200", "200"],
] as const)("the reply %s gets the status %s", ([old, status, label]) => {
  const { at } = setReplyStatus(lastOf(`Tweet service-->>Client: ${old}`), status).result!;
  expect([at.text, statusOf(at)]).toEqual([label, status]);
});

test.for([
  ["201 Created", "201 with the ID", "reply // 201 with the ID"],
  ["302", "temporary", "reply without browser caching // 302 temporary"],
] as const)("the reply %s gets the note %s", ([old, note, label]) => {
  expect(setStepNote(lastOf(`Tweet service-->>Client: ${old}`), note).result!.at.text).toBe(label);
});

test("a step in its caller's own memory moves to the new caller's", () => {
  const moved = moveToCaller(lastOf("Tweet service->>Tweet service: read rules"), "Feed service");
  expect(stepsOf(stored(moved)).at(-1)).toBe("Feed service->>Feed service: read rules");
});
