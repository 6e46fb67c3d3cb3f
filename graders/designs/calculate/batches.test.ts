import { expect, test } from "vitest";
import { type Toy, toyRoute } from "../../fixtures/toy-design.ts";
import { costsOf } from "./cost.ts";
import { loadsOf } from "./load.ts";
import { trafficOf } from "./traffic.ts";

const loop = (steps: string) => `loop every 10s\n${steps}\nend`;
const piped = `${loop("API->>Kafka: send")}\nKafka-)Worker: deliver\nWorker->>DB: write rows`;
const summed = { batchRows: 100 };
const inFiles = { batchFiles: 100 };
const fromClient = loop("Client->>API: put\nAPI->>DB: write rows");

// 1,000 requests a second make 10,000 rows in a period, or 100 if they are summed up.
test.each<[string, Toy, number[]]>([
  ["gathered messages", { put: piped }, [1_000, 2, 2, 1_000]],
  ["summed messages", { put: piped, rows: summed }, [1_000, 0.02, 0.02, 10]],
  ["distinct rows", { put: loop("API->>DB: write rows") }, [1_000, 1_000]],
  ["rows in files", { put: loop("API->>S3: write rows"), box: "S3 | object" }, [1_000, 2]],
  [
    "a task's own number of files",
    { put: loop("API->>S3: write rows"), box: "S3 | object", rows: inFiles },
    [1_000, 10],
  ],
  ["such events in a database", { put: piped, rows: inFiles }, [1_000, 2, 2, 1_000]],
  ["the author's own data", { put: loop("API->>DB: write sums") }, [1_000, 2]],
  ["a refresh", { put: loop("API->>DB: read index") }, [1_000, 2]],
  ["heavy work", { put: loop("API->>API: work resize") }, [1_000, 1_000]],
  ["a provider's bulk call", { put: loop("API->>Bank: call") }, [1_000, 2]],
  [
    "a call that each request needs",
    { put: loop("API->>Bank: call"), putTask: { ways: [{ "call provider": 1 }] } },
    [1_000, 1_000],
  ],
  [
    "a consumer's lookups",
    { put: piped.replace("write rows", "read index") },
    [1_000, 2, 2, 1_000],
  ],
  [
    "a client that gathers five",
    { put: fromClient, putTask: { clientPeriod: "2 * second" } },
    [200, 1_000],
  ],
  [
    "a client at the task's own pace",
    { put: fromClient, putTask: { clientPeriod: "10 * second" } },
    [1_000, 1_000],
  ],
  ["a client whose pace is unknown", { put: fromClient }, [1_000, 1_000]],
  [
    "a retried call",
    { put: "API->>Worker: [fail=retry]\nWorker->>DB: write rows" },
    [1_000, 1_010, 1_010],
  ],
  ["a hedged read", { put: "API->>DB: read rows [fail=hedge]" }, [1_000, 1_050]],
  [
    "a split call",
    { put: "API->>Worker: [split=30]\nWorker->>Worker: work resize" },
    [1_000, 30_000, 1_000],
  ],
])("the calls a second with %s", (_, toy, expected) => {
  const traffic = [...trafficOf(...toyRoute(toy, "put"), {}).values()];
  expect(traffic.map(({ perSecond }) => perSecond)).toEqual(
    expected.map((it) => expect.closeTo(it)),
  );
});

test.each<[string, Toy, number]>([
  ["sums", { rows: summed }, 10],
  ["distinct rows", {}, 1_000],
])("the writes a second of a job that stores a request's %s", (_, toy, expected) => {
  const steps = { put: "API->>Redis: write index", job: loop("Worker->>DB: write rows") };
  const [blueprint] = toyRoute({ ...toy, ...steps }, "put");
  const job = blueprint.routes.find(({ task }) => task === undefined)!;
  const [write] = trafficOf(blueprint, job, {}).values();
  expect(write!.perSecond).toBeCloseTo(expected);
});

test("a batch of files has all the bytes of its rows", () => {
  const toy = { put: loop("API->>S3: write rows"), box: "S3 | object", rows: { size: "100 * B" } };
  const [, load] = [...loadsOf(toyRoute({ ...toy, get: "" }, "put")[0])].find(
    ([box]) => box.name === "S3",
  )!;
  expect(load.bytes).toBeCloseTo(100_000);
});

test("a hedge adds to the reads of all shards too", () => {
  const [blueprint] = toyRoute({ get: "API->>Search: read index [fail=hedge]" }, "get");
  const [, load] = [...loadsOf(blueprint)].find(([box]) => box.name === "Search")!;
  expect(load.shardReads).toBeCloseTo(1_050);
});

test("a read of all shards is no more load if the author says that it is split", () => {
  const get = "API->>Redis: read index\nopt miss\nAPI->>Search: read index [split=30]\nend";
  const [blueprint] = toyRoute({ get }, "get");
  const [, load] = [...loadsOf(blueprint)].find(([box]) => box.name === "Search")!;
  expect(load.shardReads).toBeCloseTo(100);
});

test.each(["", "split=4", "fail=retry"])("a download [%s] pays for its bytes once", (how) => {
  const toy = { get: `Client->>S3: read rows [${how}]`, box: "S3 | object", rows: { size: "MB" } };
  const costs = costsOf(toyRoute(toy, "get")[0], new Map());
  const [, cost] = [...costs].find(([box]) => box.name === "S3")!;
  // 1 GB a second, for 2,592,000 seconds, at $0.05.
  expect(cost.traffic).toBeCloseTo(129_600);
});
