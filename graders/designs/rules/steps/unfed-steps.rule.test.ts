import { expect, test } from "vitest";
import { fails } from "../../../fixtures/findings.ts";
import { gatesOf, judgeToy, type ToyCase, toySheet } from "../../../fixtures/toy-design.ts";

const CONSUME = "Kafka-)Worker: deliver [ack=after]\nWorker->>DB: write rows";
const INDEX = "Kafka-)Worker: deliver [ack=after]\nWorker->>Search: write index";
const WRITE = "API->>DB: write rows";
const UNFED = [fails("queue-not-fed", { request: "put", box: "Kafka", step: "write rows" })];

test.each<ToyCase>([
  ["nothing feeds the queue", { put: CONSUME }, UNFED],
  ["the request feeds it", { put: `API->>Kafka: send\n${CONSUME}` }, []],
  ["the consumer is drawn first", { put: `${CONSUME}\nAPI->>Kafka: send` }, []],
  [
    "only another request feeds it",
    { put: CONSUME, get: "API->>DB: read rows\nAPI->>Kafka: send" },
    UNFED,
  ],
  ["only its consumer feeds it", { put: `${CONSUME}\nWorker->>Kafka: send` }, UNFED],
  ["only a failure feeds it", { put: `opt failure\nAPI->>Kafka: send\nend\n${CONSUME}` }, UNFED],
  ["a queue of dead letters repeats a step", { put: `${WRITE}\n${CONSUME}` }, []],
  [
    "a job passes the stored rows on",
    {
      put: `${WRITE}\n${INDEX}`,
      job: "Poller->>DB: read rows [state=pending]\nPoller->>Kafka: send",
      box: "Poller | worker | 2",
    },
    [],
  ],
  [
    "a job consumes a queue that nothing feeds",
    { job: INDEX },
    [fails("queue-not-fed", { box: "Kafka", step: "write index" })],
  ],
  ["a job consumes another system's events", { job: INDEX.replace("index", "other") }, []],
  [
    "a relay starts at a store that gets no write",
    { put: `${WRITE}\nOther-)Kafka: relay\n${INDEX}`, box: "Other | sql | | 1 | 3" },
    [fails("dual-write"), fails("relay-not-fed", { box: "Other", step: "write index" })],
  ],
  [
    "nothing takes the message out",
    { put: "API->>Kafka: send\nWorker->>DB: write rows" },
    [fails("worker-not-fed", { box: "Worker", step: "write rows" })],
  ],
])("%s", (_, toy, expected) => {
  expect(gatesOf(toy)).toMatchObject(expected);
});

test.each([
  [{ "write rows": 1 }, false],
  [{ "write rows": 1, "read rows": 1 }, true],
])("an internal request with the steps %j needs a producer: %s", (way, needsProducer) => {
  const toy = {
    getTask: { isInternal: true, ways: [way] },
    get: `${CONSUME}\nWorker->>DB: read rows`,
  };
  const { checks } = judgeToy(toy, toySheet(toy).replace(/Client->>API: get.*/, ""));
  expect(checks.some(({ id }) => id === "flow")).toBe(needsProducer);
});
