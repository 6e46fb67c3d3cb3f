import { describe, expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asks, fails, findingsIn } from "../../../fixtures/findings.ts";
import {
  CACHED_READ,
  gatesOf,
  judgeToy,
  type ToyCase,
  toySheet,
} from "../../../fixtures/toy-design.ts";
import { judge, SHEET } from "../../../fixtures/whole-shortener.ts";

const WRITE = "API->>DB: write rows";
const READ = "API->>DB: read rows";
const RESIZE = "API->>Worker: work resize";

describe("a request's start", () => {
  test("must be drawn, in steps that kata can read", () => {
    expect(findingsIn(judgeToy({ get: "" }), "request.get")).toMatchObject([asks("no-steps")]);
    expect(findingsIn(judgeToy({ get: "API->>DB: gather the rows" }), "request.get")).toMatchObject(
      [asks("steps-unconfirmed")],
    );
  });

  test("is at a store only if the request is internal", () => {
    const sheet = toySheet({}).replace("Client->>API: get [spread=dns]", "Kafka-)API: deliver");
    expect(findingsIn(judgeToy({}, sheet), "request.get")).toMatchObject([
      fails("starts-inside", { box: "Kafka" }),
    ]);
    expect(findingsIn(judgeToy({ getTask: { isInternal: true } }, sheet), "request.get")).toEqual(
      [],
    );
  });
});

describe("a step that its boxes cannot take", () => {
  const GPU_WORK = {
    work: { resize: { label: "resizes", perMachine: "1000 / second", takes: "ms", kind: "gpu" } },
  };
  const FROM_GATEWAY = "Client->>Gate: get\nGate->>DB: read rows";
  const SEARCHED = { needs: { kinds: ["search"], why: "it is found by its words" } };

  test.each<ToyCase>([
    [
      "a client reads a database",
      { get: "Client->>DB: read rows" },
      [fails("store-reached-directly", { from: "Client", to: "DB" })],
    ],
    [
      "a client reads a file",
      { get: "Client->>DB: read rows", box: "DB | object", rows: { size: "MB" } },
      [],
    ],
    [
      "a job's client reads a database",
      { job: "Client->>DB: read rows" },
      [fails("store-reached-directly")],
    ],
    [
      "a gateway reads SQL",
      { get: FROM_GATEWAY, box: "Gate | gateway | 3" },
      [asks("gateway-reaches-store", { from: "Gate", to: "DB" })],
    ],
    [
      "a gateway reads a key-value store",
      { get: FROM_GATEWAY, box: "Gate | gateway | 3\nDB | kv | | 1 | 3" },
      [],
    ],
    [
      "a worker does a GPU's work",
      { task: GPU_WORK, put: `${WRITE}\n${RESIZE}` },
      [fails("work-on-wrong-kind", { work: "resize", kind: "gpu" })],
    ],
    ["a GPU does it", { task: GPU_WORK, put: `${WRITE}\n${RESIZE}`, box: "Worker | gpu | 3" }, []],
    [
      "SQL serves a search",
      { rows: SEARCHED },
      [fails("wrong-kind-of-store", { box: "DB", kinds: ["search"] })],
    ],
  ])("%s", (_, toy, expected) => {
    expect(gatesOf(toy)).toMatchObject(expected);
  });
});

describe("a required step", () => {
  const MISSING = fails("step-missing", { step: "write rows" });

  test.each<ToyCase>([
    ["is taken", {}, []],
    ["is left out", { put: READ }, [MISSING]],
    [
      "names other data",
      { put: "API->>DB: write notes" },
      [
        {
          ...fails("ask-stand-in"),
          isQuestion: true,
          note: { rule: "data-not-listed", params: { data: "notes" } },
        },
      ],
    ],
    [
      "follows only a failure",
      { put: `${READ}\nopt failure\n${WRITE}\nend` },
      [fails("step-only-after-failure", { step: "write rows" })],
    ],
    [
      "keeps vital data in a cache",
      { put: "API->>Redis: write rows" },
      [fails("write-not-durable", { data: "rows", box: "Redis" })],
    ],
    [
      "reads a cache that nothing fills",
      {
        getTask: { ways: [{ "read index": 1 }] },
        get: "API->>Redis: read index\nopt miss\nAPI->>Worker: fetch\nend",
      },
      [fails("cache-never-filled", { data: "index", box: "Redis", writer: "put" })],
    ],
  ])("%s", (_, toy, expected) => {
    expect(gatesOf(toy)).toMatchObject(expected);
  });
});

describe("the order of steps", () => {
  const reason = "it has no image";

  test.each([
    [
      `${WRITE}\n${RESIZE}`,
      [fails("wrong-order", { first: "work resize", next: "write rows", reason })],
    ],
    [`API-)Worker: work resize\n${WRITE}`, [fails("order-not-awaited")]],
    [`${RESIZE}\n${WRITE}`, []],
  ])("%j", (put, expected) => {
    const putTask = { order: [{ first: "work resize", next: "write rows", why: reason }] };
    expect(gatesOf({ putTask, put })).toMatchObject(expected);
  });

  test("two consumers of one message have no order, whatever their lines", () => {
    const putTask = { order: [{ first: "work resize", next: "write index", why: reason }] };
    const toy = { putTask, box: "Resizer | worker | 9" };
    const resize = `${WRITE}\nDB-)Kafka: relay\nKafka-)Resizer: work resize [ack=after]`;
    const index = "Kafka-)Worker: deliver [ack=after]\nWorker->>Search: write index";
    expect(gatesOf({ ...toy, put: `${resize}\n${index}` })).toMatchObject([
      fails("order-not-awaited", { reason }),
    ]);
    expect(gatesOf({ ...toy, put: `${resize}\nResizer->>Kafka: send\n${index}` })).toEqual([]);
  });

  test.each([
    [
      "neverWaitsFor",
      "API->>DB: write clicks [] async",
      [fails("needless-wait", { step: "write clicks" })],
    ],
    ["neverWaitsFor", "API-)DB: write clicks", []],
    ["waitsFor", "API-)DB: write clicks", [fails("answer-too-early", { step: "write clicks" })]],
    ["waitsFor", "API->>DB: write clicks", []],
  ])("a request that %s its click: %j", (key, step, expected) => {
    const getTask = { [key]: { "write clicks": "the task says so" } };
    expect(gatesOf({ getTask, get: `${READ}\n${step}` })).toMatchObject(expected);
  });
});

test.each<ToyCase>([
  [
    "a store that nothing writes",
    { get: "API->>Search: read rows" },
    [fails("read-never-written", { box: "Search", writer: "put", isReplica: false })],
  ],
  [
    "a second database",
    { get: "API->>Copy: read rows [filledBy=none]", box: "Copy | sql | | 1 | 3" },
    [fails("read-never-written", { box: "Copy", isReplica: true })],
  ],
  [
    "a cache alone",
    { get: "API->>Redis: read rows" },
    [fails("miss-without-fallback", { data: "rows", box: "Redis" })],
  ],
  ["a cache, and then the store", { get: CACHED_READ }, []],
])("a read from %s", (_, toy, expected) => {
  expect(gatesOf(toy)).toMatchObject(expected);
});

test.each([
  ["polls at no stated interval", `Client->>API: []\n${READ}`, [asks("poll-interval-missing")]],
  ["polls every second", `loop every 1s\nClient->>API: get\n${READ}\nend`, []],
  [
    "is connected to a box that hears nothing",
    "Client->>Worker: hold",
    [fails("device-never-told", { sender: "put", box: "Worker" })],
  ],
])("a device that %s", (_, get, expected) => {
  const devices = { count: 9, wokenBy: "put", maxDelay: "second" };
  const getTask = { ways: [{ hold: 1 }, { "read rows": 1 }], devices };
  expect(gatesOf({ getTask, get })).toMatchObject(expected);
});

test("a partial sheet cannot pass until all core requests are drawn", () => {
  const partial = SHEET.replace(/^set: /m, "partial: true\n$&");
  const withoutStats = partial.replace("Client->>Web: stats\nWeb->>MySQL: read clicks", "");
  expect(judge(partial).missedGates).toEqual([]);
  expect(judge(withoutStats).missedGates).toEqual([]);
  const withoutCore = partial.replace(/Client->>Web: shorten.*\n.*/, "");
  expect(findingsIn(judge(withoutCore), "undrawn")).toMatchObject([asks("requests-undrawn")]);
});

test("a consumer can overtake a step that its sender takes after sending", () => {
  const putTask = { order: [{ first: "write clicks", next: "write rows", why: "it is free" }] };
  const [count, send] = ["API->>Redis: write clicks", "API->>Kafka: send"];
  const consume = "Kafka-)Worker: deliver [ack=after]\nWorker->>DB: write rows";
  const put = `${send}\n${count}\n${consume}`;
  expect(gatesOf({ putTask, put })).toMatchObject([fails("order-not-awaited")]);
  expect(gatesOf({ putTask, put: `${count}\n${send}\n${consume}` })).toEqual([]);
});

test("a relay overtakes an upload that follows the commit", () => {
  const commit = `Laptop->>Sync service: commit
    Sync service->>Metadata DB: read shares + write files [guard=version, state=pending] + write outbox
    Sync service-->>Laptop: signed URLs`;
  const upload = "Laptop->>Object storage: write chunks [wrongBytes=storage]";
  const finish =
    "Laptop->>Sync service: done\nSync service->>Metadata DB: write files [state=done]";
  const relay = "Metadata DB-)Kafka: relay\nKafka-)Notifier: deliver\nNotifier-)Other device: push";
  const rulesOf = (...steps: string[]) => {
    const verdict = judgeChanged("file-sync", { requests: { save: steps.join("\n") } });
    return findingsIn(verdict, "request.save").map(({ rule }) => rule);
  };
  expect(rulesOf(commit, upload, relay)).toContain("order-not-awaited");
  expect(rulesOf(commit, upload, finish, relay)).not.toContain("order-not-awaited");
});

test("a database has the data that another relays to it", () => {
  const toy = { box: "Copy | sql | | 1 | 3", get: "API->>Copy: read rows [filledBy=none]" };
  expect(gatesOf(toy)).toMatchObject([fails("read-never-written")]);
  expect(gatesOf({ ...toy, put: "API->>DB: write rows\nDB-)Copy: relay" })).toEqual([]);
});

test.for([
  ["Kafka-)Sockets: deliver", "", false],
  ["", "loop every 1s\nSockets->>DB: read rows\nSockets-)Client: push\nend", false],
  ["", "loop every 1h\nSockets->>DB: read rows\nSockets-)Client: push\nend", true],
  ["Bus-)Sockets: deliver", "", true],
] as const)("an update reaches a connection through %j or the job %j", ([rest, job, isLost]) => {
  const gates = gatesOf({
    box: "Sockets | service | 9",
    getTask: { devices: { count: "10", wokenBy: "put", maxDelay: "minute" }, ways: [{ hold: 1 }] },
    put: "API->>DB: write rows\nDB-)Kafka: relay",
    get: `Client->>Sockets: hold [spread=dns]\n${rest}`,
    job,
  });
  expect(gates.some(({ rule }) => rule === "device-never-told")).toBe(isLost);
});
