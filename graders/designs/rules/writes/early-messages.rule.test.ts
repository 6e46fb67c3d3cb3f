import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { gatesOf, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const WRITE = "API->>DB: write rows";
const SEND = "API->>Kafka: send";
const DELIVER = "Kafka-)Worker: deliver [ack=after]";
const INDEX = `${DELIVER}\nWorker->>Search: write index`;
const EARLY = [fails("sent-before-stored", { data: "rows", queue: "Kafka", box: "DB" })];

test.each<ToyCase>([
  ["a message before its row", { put: `${SEND}\n${WRITE}\n${INDEX}` }, EARLY],
  ["a message beside its row", { put: `par\n${WRITE}\nand\n${SEND}\nend\n${INDEX}` }, EARLY],
  ["a message after its row", { put: `${WRITE}\n${SEND}\n${INDEX}` }, []],
  [
    "a consumer that looks the row up",
    { put: `${SEND}\n${WRITE}\n${DELIVER}\nWorker->>DB: read rows\nWorker->>Search: write index` },
    [],
  ],
  [
    "a consumer that only keeps a log",
    { put: `${SEND}\n${WRITE}\n${DELIVER}\nWorker->>DB: write log` },
    [],
  ],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "request.put")).toMatchObject(expected);
});

test("a tweet that is fanned out before it is stored", () => {
  const post = `Client->>Gateway: post
    Gateway->>Tweet service: post
    Tweet service->>Kafka: send
    Tweet service->>Tweets DB: write tweets [id=uuid, key=caller]
    Tweet service-->>Client: 201
    Kafka-)Fan-out: deliver [ack=after]
    Fan-out->>Follows DB: read follows
    Fan-out->>Feed cache: write feeds [celebrity=pull]
    Fan-out->>Search index: write index`;
  expect(findingsIn(judgeChanged("twitter", { requests: { post } }), "request.post")).toMatchObject(
    [fails("sent-before-stored", { data: "tweets" })],
  );
});

test("a consumer must not start before the client has uploaded its file", () => {
  const [row, upload] = ["API->>DB: write rows", "Client->>S3: write files"];
  const consume = "DB-)Worker: relay\nWorker->>S3: read files";
  const box = "S3 | object";
  const early = `${row}\n${upload}\n${consume}`;
  expect(gatesOf({ box, put: early })).toMatchObject([fails("sent-before-stored", { box: "S3" })]);
  expect(
    gatesOf({ box, put: `${upload}\nClient->>API: done [spread=dns]\n${row}\n${consume}` }),
  ).toEqual([]);
});

test("tokens may be streamed before their usage is stored, since the task lets a crash lose it", () => {
  const generate = `Client->>Gateway: generate
    Gateway->>API: generate
    API->>Accounts DB: read keys
    API->>Redis: write quotas [guard=atomic]
    API->>Decode pool: work inference [batch=per-step]
    Decode pool-)Redis: send
    Redis-)API: deliver
    API-)Client: push
    Decode pool->>Usage DB: write usage [key=row]`;
  const verdict = judgeChanged("llm-inference", { requests: { generate } });
  expect(findingsIn(verdict, "request.generate")).toEqual([]);
});
