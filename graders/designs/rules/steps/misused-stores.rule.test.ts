import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const OBJECTS = "DB | object";
const files = (total: string) => ({ size: "5000 * B", total });
const rates = (puts: number, gets: number) => ({
  putTask: { rate: `${puts} / second` },
  getTask: { rate: `${gets} / second` },
});

test.each<ToyCase>([
  [
    "rows in object storage, used 11 times a second",
    { box: OBJECTS, ...rates(5, 6) },
    [fails("rows-in-object-store", { data: "rows", box: "DB", perSecond: 11 })],
  ],
  ["rows in object storage, used 10 times a second", { box: OBJECTS, ...rates(5, 5) }, []],
  [
    "over a petabyte of files in a database",
    { rows: files("1001 * TB") },
    [fails("files-in-database", { box: "DB", bytes: 1.001e15 })],
  ],
  ["a petabyte of files in a database", { rows: files("1000 * TB") }, []],
  ["over a petabyte of small rows in a database", { rows: { total: "1001 * TB" } }, []],
  ["files in object storage", { rows: files("1001 * TB"), box: OBJECTS }, []],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "request.put")).toMatchObject(expected);
});

test("a batch of rows is one file", () => {
  const toy = { box: OBJECTS, rows: { entity: "urls" } };
  const findingsWith = (steps: string) => {
    const put = `API->>Kafka: send\nKafka-)Worker: deliver [ack=after]\n${steps}`;
    return findingsIn(judgeToy({ ...toy, put }), "request.put");
  };
  expect(findingsWith("Worker->>DB: write rows")).toMatchObject([fails("rows-in-object-store")]);
  expect(findingsWith("loop every 1m\nWorker->>DB: write rows\nend")).toEqual([]);
});

test("carts in object storage", () => {
  const view = `Shopper->>Gateway: view
    Gateway->>Cart service: view
    Cart service->>Cart store: read carts
    Cart service->>Cart service: read prices [ttl=1m]
    Cart service->>Catalog DB: read prices`;
  const verdict = judgeChanged("shopping-cart", {
    boxes: "| Cart store | object |",
    requests: { view },
  });
  expect(findingsIn(verdict, "request.change")).toMatchObject([fails("rows-in-object-store")]);
});

test("a ledger in object storage, behind a queue", () => {
  const verdict = judgeChanged("payments", { boxes: "| Ledger DB | object |" });
  expect(findingsIn(verdict, "request.pay")).toMatchObject([fails("rows-in-object-store")]);
});

test("petabytes of images in a database", () => {
  const steps = "Client->>Gateway: go\nGateway->>Tweet service: go\nTweet service->>Tweets DB:";
  const requests = { upload: `${steps} write media`, view: `${steps} read media` };
  expect(findingsIn(judgeChanged("twitter", { requests }), "request.upload")).toMatchObject([
    fails("files-in-database", { data: "media" }),
  ]);
});

test.for([
  ["API->>DB: write rows", {}, ["rows-in-warehouse"]],
  ["API->>DB: write rows", { rate: "5 / second" }, []],
  ["API->>DB: write rows", { ways: [{ "write rows": 1_000 }] }, []],
  ["API->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nWorker->>DB: write rows", {}, []],
] as const)("a warehouse with %j and %j", ([put, putTask, rules]) => {
  const verdict = judgeToy({ box: "DB | Snowflake | | 2 | 2 | time", put, putTask });
  expect(findingsIn(verdict, "request.put").map(({ rule }) => rule)).toEqual(rules);
});

test("a file's metadata may stay with the file, unless users wait to read it", () => {
  const findingsWith = (put: string, get: string) => {
    const toy = { box: OBJECTS, rows: files("1 * TB"), put, get };
    return findingsIn(judgeToy(toy), "request.put");
  };
  const together = "API->>DB: write index + write rows";
  const apart = "API->>DB: write index\nAPI->>DB: write rows";
  const misused = [fails("rows-in-object-store")];
  expect(findingsWith(together, "API->>DB: read rows")).toEqual([]);
  expect(findingsWith(together, "API->>DB: read index")).toMatchObject(misused);
  expect(findingsWith(apart, "API->>DB: read rows")).toMatchObject(misused);
});
