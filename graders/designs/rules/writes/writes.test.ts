import { expect, test } from "vitest";
import { outcomeOf } from "../../../fixtures/toy-design.ts";

const HOLDS = /^holds$/;
const asks = (attribute: string) => new RegExp(`^asks ${attribute}$`);
const WRITE = "API->>DB: write rows";
const INDEX = "Kafka-)Worker: deliver [ack=after]\nWorker->>Search: write index";

test.each([
  ["", asks("key")],
  ["[] with the same idempotency key", asks("key")],
  ["[key=offset]", asks("key")],
  ["[key=none]", /writes `rows` twice. Nothing recognizes/],
  ["[key=fresh]", /a new ID/],
  ["[key=lookup]", /check can run before/],
  ["[key=same, mode=add]", /adds to what the first attempt wrote/],
  ["[key=caller]", asks("column")],
  ["[key=caller, column=invented]", asks("column")],
  ["[key=caller, column=none]", /no unique column/],
  ["[key=row]", HOLDS],
  ["+ write attempts [key=caller]", HOLDS],
])("repeated effect: write rows %s", (rest, outcome) => {
  expect(outcomeOf({ rows: { once: {} }, put: `${WRITE} ${rest}` })).toMatch(outcome);
});

test.each([
  ["call [] generating a UUID for the Idempotency-Key header on each call", asks("key")],
  ["call [key=query]", asks("key")],
  ["call [key=fresh]", /the money moves twice/],
  ["call [key=row]", HOLDS],
])("repeated effect: %s", (step, outcome) => {
  const putTask = { ways: [{ "call provider": 1 }] };
  expect(outcomeOf({ putTask, put: `${WRITE}\nAPI->>Bank: ${step}` })).toMatch(outcome);
});

test.each([
  ["API-)Worker: store it", /before anything is stored on disk/],
  ["API->>Bus: send\nBus-)Worker: deliver", /before anything is stored on disk/],
  ["API-->>Client: 202\nAPI->>Kafka: send\nKafka-)Worker: deliver", /replies to its caller before/],
  ["API-)Kafka: send\nKafka-)Worker: deliver [ack=after]", asks("ack")],
  ["API-)Kafka: send [ack=none]\nKafka-)Worker: deliver", /does not wait until Kafka/],
  ["API->>Kafka: send\nKafka-)Worker: deliver", asks("ack")],
  [
    "API->>Kafka: send\nKafka-)Worker: deliver [ack=before]",
    /before it has processed that message/,
  ],
  [
    "API->>Kafka: send\nKafka-)Worker: deliver\nWorker->>Kafka: ack",
    /before it has processed that message/,
  ],
  ["API-)Kafka: send [ack=stored]\nWorker->>Kafka: deliver [ack=after]", HOLDS],
])("unawaited write: %j", (steps, outcome) => {
  expect(outcomeOf({ put: `${steps}\nWorker->>DB: write rows` })).toMatch(outcome);
});

test.each([
  ["\nAPI->>Search: write index", "", /crashes right after .* has written to DB/],
  [`\nAPI->>Kafka: send\n${INDEX}`, "", /crashes right after .* has written to DB/],
  [`\nDB-)Kafka: relay\n${INDEX}`, "", HOLDS],
  [`\nDB-)Kafka: relay\n${INDEX.replace("->>", "-)")}`, "", /without waiting/],
  [`\nAPI->>DB: write outbox\nDB-)Kafka: relay\n${INDEX}`, "", asks("commit")],
  [
    `\nAPI->>DB: write outbox [commit=separate]\nDB-)Kafka: relay\n${INDEX}`,
    "",
    /crashes right after/,
  ],
  [
    "\nAPI->>Bank: call [key=row]\nAPI->>DB: write index [commit=together]",
    "",
    /crashes right after/,
  ],
  ["\nAPI->>DB: write index + write outbox", "", asks("commit")],
  ["\nAPI-)DB: write index [commit=together]", "", /without waiting/],
  [" + write outbox", "read outbox", HOLDS],
  ["\nAPI->>Search: write index", "read rows", asks("state")],
  ["\nAPI->>Search: write index", "read rows [state=pending]", HOLDS],
  ["\nAPI->>Search: write index", "read other [state=pending]", /crashes right after/],
  [
    " [state=done]\nAPI->>Search: write index",
    "read rows [state=pending]",
    /rows with a different status/,
  ],
  [" [state=done]\nAPI->>Search: write index", "read rows [state=gaps]", HOLDS],
  ["\nAPI-)DB: write clicks", "", HOLDS],
])("dual write: %j, with a job that does %j", (rest, read, outcome) => {
  const job = read && `Worker->>DB: ${read}\nWorker->>Search: write index`;
  expect(outcomeOf({ put: WRITE + rest, job })).toMatch(outcome);
});

test.each([
  ["", asks("id")],
  ["id=short-hash", asks("mode")],
  ["id=clock, mode=overwrite", /the same ID/],
  ["id=local-counter, guard=check, mode=overwrite", /the same ID/],
  ["id=short-random, mode=insert", HOLDS],
  ["id=counter", HOLDS],
])("collision: [%s]", (attributes, outcome) => {
  expect(outcomeOf({ putTask: { creates: ["rows"] }, put: `${WRITE} [${attributes}]` })).toMatch(
    outcome,
  );
});

test.each([
  [`${WRITE} [] if free, NX, FOR UPDATE`, asks("guard")],
  [`${WRITE} [guard=check]`, /both can pass that check/],
  [`${WRITE} [guard=transaction]`, /default isolation level/],
  [`${WRITE} [guard=owner, route=any]`, /different machines/],
  [`${WRITE} [guard=state]`, HOLDS],
  [`API->>DB: read rows [guard=lock]\n${WRITE}`, HOLDS],
])("race: %j", (put, outcome) => {
  expect(outcomeOf({ putTask: { contested: ["rows"] }, put })).toMatch(outcome);
});

test("two consumers of one message have no order, whatever their lines", () => {
  const putTask = {
    order: [{ first: "work resize", next: "write index", why: "it has no image" }],
  };
  const resize = `${WRITE}\nDB-)Kafka: relay\nKafka-)Resizer: work resize [ack=after]`;
  const toy = { putTask, box: "Resizer | worker | 9" };
  expect(outcomeOf({ ...toy, put: `${resize}\n${INDEX}` })).toMatch(/It has no image/);
  expect(outcomeOf({ ...toy, put: `${resize}\nResizer->>Kafka: send\n${INDEX}` })).toBe("holds");
});

test.each(["write rows + write index", "write outbox\nDB-)Search: write index"])(
  "a safe %j does not hide an earlier dual write",
  (step) => {
    const put = `${WRITE}\nAPI->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nWorker->>DB: ${step}`;
    expect(outcomeOf({ put })).toMatch(/crashes right after .* has written to DB/);
  },
);

test.each([
  [`API->>Redis: write clicks [key=caller]\n${WRITE}`, asks("state")],
  [`API->>Redis: write clicks [key=caller, state=done]\n${WRITE}`, /the retry is dropped/],
  [`${WRITE} + write clicks [key=caller]`, HOLDS],
])("marked too early: %j", (put, outcome) => {
  expect(outcomeOf({ rows: { once: { guard: "clicks" } }, put })).toMatch(outcome);
});

test("a job that finishes a request needs a guard too", () => {
  const job = "Worker->>Bank: call [key=row]\nWorker->>DB: write rows [guard=none]";
  expect(
    outcomeOf({ putTask: { contested: ["rows"] }, put: `${WRITE} [guard=state]`, job }),
  ).toMatch(/A background job and a request .* same row of `rows`/);
});

test("a row that is written beside its work may be done too early", () => {
  const put = `par\nAPI->>Worker: work resize\nand\n${WRITE} [state=done]\nend`;
  expect(outcomeOf({ put, putTask: { doneAfter: { rows: "work resize" } } })).toMatch(
    /as done before the work/,
  );
});
