import { expect, test } from "vitest";
import { gradeEdited, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asksFor, fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const putTask = { deadlines: { "write index": "30 * second" } };
const indexEvery = (period: string) => `loop every ${period}\nWorker->>Search: write index\nend`;
const putEvery = (period: string) =>
  `API->>DB: write rows\nDB-)Kafka: relay\nKafka-)Worker: deliver [ack=after]\n${indexEvery(period)}`;
const late = (delaySeconds: number) => [
  fails("step-too-late", { step: "write index", delaySeconds, limitSeconds: 30 }),
];

test.each<ToyCase>([
  ["every 31 s", { put: putEvery("31s") }, late(31)],
  ["every 30 s", { put: putEvery("30s") }, []],
  [
    "every minute, and by a repair job",
    { put: putEvery("1m"), job: "Worker->>Search: write index" },
    late(60),
  ],
  [
    "every minute, and at once after a timeout",
    { put: `${putEvery("1m")}\nopt timeout\nWorker->>Search: write index\nend` },
    late(60),
  ],
  ["by a job, every minute", { job: indexEvery("1m") }, late(60)],
  ["every minute, and by a job every 10 s", { put: putEvery("1m"), job: indexEvery("10s") }, []],
])("a step with a deadline of 30 s, taken %s", (_, toy, expected) => {
  expect(findingsIn(judgeToy({ putTask, ...toy }), "request.put")).toMatchObject(expected);
});

const every = (period: string, steps: string) => `loop every ${period}\n${steps}\nend`;
const sentEvery = (period: string, next: string) =>
  `API->>DB: write rows\nDB-)Worker: relay\n${every(period, "Worker->>Kafka: send")}\nKafka-)Indexer: deliver [ack=after]\n${every(next, "Indexer->>Search: write index")}`;
const afterWindow = (attributes: string) =>
  `API->>DB: write rows\nDB-)Worker: relay\n${every("20s", "Worker->>Worker: write windows")}\n${every("20s", `Worker->>Search: write index [${attributes}]`)}`;
const staged = `API->>DB: write rows\nDB-)Worker: relay\n${every("20s", "Worker->>DB: write sums")}`;
const indexing = (data: string) =>
  every("20s", `Indexer->>DB: read ${data}\nIndexer->>Search: write index`);

test.each<ToyCase>([
  ["behind two timers of 20 s", { put: sentEvery("20s", "20s") }, late(40)],
  ["behind two timers of 15 s", { put: sentEvery("15s", "15s") }, []],
  ["behind a timer of 30 s and a quick flush", { put: sentEvery("1s", "30s") }, []],
  ["by a job that reads what a timer has stored", { put: staged, job: indexing("sums") }, late(40)],
  ["by a job that reads the rows themselves", { put: staged, job: indexing("rows") }, []],
  [
    "after a timer of the same server",
    { put: afterWindow("") },
    [asksFor("input", "ask-timer-input")],
  ],
  ["on what that timer has finished", { put: afterWindow("input=batch") }, late(40)],
  ["beside that timer", { put: afterWindow("input=all") }, []],
])("a step with a deadline of 30 s, taken %s", (_, toy, expected) => {
  const verdict = judgeToy({ putTask, box: "Indexer | worker | 3", ...toy });
  expect(findingsIn(verdict, "request.put")).toMatchObject(expected);
});

test("a fan-out every 45 s, where 30 s are allowed", () => {
  const post = `Client->>Gateway: post
    Gateway->>Tweet service: post
    Tweet service->>Tweets DB: write tweets [id=uuid, key=caller]
    Tweets DB-)Kafka: relay
    Kafka-)Fan-out: deliver [ack=after]
    loop every 45s
      Fan-out->>Follows DB: read follows
      Fan-out->>Feed cache: write feeds [celebrity=pull]
    end
    Fan-out->>Search index: write index`;
  expect(findingsIn(judgeChanged("twitter", { requests: { post } }), "request.post")).toMatchObject(
    [fails("step-too-late", { delaySeconds: 45, limitSeconds: 30 })],
  );
});

test("a push to the caller does not excuse a late push to the devices that wait", () => {
  const findingsWith = (push: string) => {
    const edits: [string, string][] = [[push, `loop every 10s\n${push}\nend`]];
    const { design } = gradeEdited("stock-exchange", { edits });
    return findingsIn(design!, "request.place");
  };
  const feed = "Feed servers-)Subscriber: push [] multicast";
  expect(findingsWith(feed)).toMatchObject([fails("step-too-late", { delaySeconds: 10 })]);
  expect(findingsWith("Gateways-)Broker: result")).toEqual([]);
});

const polling = (data: string, period: string) =>
  every(period, `Worker->>DB: read ${data}\nWorker->>Search: write index`);

test.each([
  ["rows", []],
  ["settings", late(60)],
])("a slow job beside a quick job that polls %s", (data, expected) => {
  const job = [polling("rows", "1m"), polling(data, "10s")].join("\n```\n```\n");
  expect(findingsIn(judgeToy({ putTask, job }), "request.put")).toMatchObject(expected);
});

test.each([
  ["15m", []],
  ["1h", [fails("step-too-late", { delaySeconds: 3_600 })]],
])(
  "a required step with a deadline of 15 minutes, taken by a poll every %s",
  (period, expected) => {
    const task = {
      ways: [{ "write rows": 1, "write index": 1 }],
      deadlines: { "write index": "15 * minute" },
    };
    const verdict = judgeToy({ putTask: task, job: polling("rows", period) });
    expect(findingsIn(verdict, "request.put")).toMatchObject(expected);
  },
);

test.each([
  ["rows", late(60)],
  ["settings", []],
])("a step of another way, taken by a slow job that polls %s", (data, expected) => {
  const task = { ...putTask, ways: [{ "write rows": 1 }, { "write index": 1 }] };
  const verdict = judgeToy({ putTask: task, job: polling(data, "1m") });
  expect(findingsIn(verdict, "request.put")).toMatchObject(expected);
});

test.each([
  [true, []],
  [false, ["step-too-late"]],
])("counts in memory beside a slow batch, with isSummary %s", (isSummary, expected) => {
  const data = { label: "a row", size: "B", total: "GB", writtenBy: ["put"], isSummary };
  const verdict = judgeToy({
    putTask,
    task: { data: { rows: data, index: { ...data, loss: "rebuilt" } } },
    put: "API->>API: write index\nAPI->>DB: write rows",
    job: indexEvery("1h"),
  });
  expect(findingsIn(verdict, "request.put").map(({ rule }) => rule)).toEqual(expected);
});

test.each([
  ["10s", []],
  ["1h", late(3_600)],
])("a buffer that a job reads and flushes every %s", (period, expected) => {
  const verdict = judgeToy({
    putTask,
    put: "API->>DB: write rows\nAPI->>API: write index",
    job: `loop every ${period}\nAPI->>API: read index\nAPI->>Search: write index\nend`,
  });
  expect(findingsIn(verdict, "request.put")).toMatchObject(expected);
});

test("a daily sweep of old data is not taken for the job that writes the data", () => {
  const { design } = gradeEdited("log-pipeline", {
    edits: [["  Writer->>Chunk store: write pointers [] from each trace ID to its chunk\n", ""]],
  });
  expect(findingsIn(design!, "request.ship").map(({ rule }) => rule)).not.toContain(
    "step-too-late",
  );
});
