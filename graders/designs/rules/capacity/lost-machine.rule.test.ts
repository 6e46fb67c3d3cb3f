import { expect, test } from "vitest";
import { gradeChanged, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { CACHED_READ, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const put = "API->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nWorker->>DB: write rows";

test.each<ToyCase>([
  [
    "one server",
    { box: "API | service | 1" },
    [fails("single-machine-stops-request", { box: "API", unit: "machine", request: "put" })],
  ],
  ["two servers", { box: "API | service | 2" }, []],
  [
    "shards without replicas",
    { box: "DB | sql | | 4 | 1" },
    [fails("single-machine-loses-data", { box: "DB", unit: "copy", data: "rows" })],
  ],
  [
    "one copy of data that can be rebuilt",
    { box: "DB | sql | | 1 | 1", rows: { loss: "rebuilt" } },
    [fails("single-machine-stops-request", { box: "DB" })],
  ],
  ["one shard with two replicas", { box: "DB | sql | | 1 | 2" }, []],
  [
    "a queue without replicas",
    { box: "Kafka | queue | | 1 | 1", put },
    [fails("single-machine-loses-messages", { box: "Kafka" })],
  ],
  ["one worker, whose work waits in a queue", { box: "Worker | worker | 1", put }, []],
  ["one cache, with a store behind it", { box: "Redis | cache | | 1 | 1", get: CACHED_READ }, []],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "machine")).toMatchObject(expected);
});

test("a cache that alone holds Twitter's feeds needs replicas", () => {
  const verdict = judgeChanged("twitter", { boxes: "| Feed cache | cache | | 100 | 1 |" });
  expect(findingsIn(verdict, "machine")).toMatchObject([
    fails("single-machine-stops-request", { box: "Feed cache", unit: "copy", request: "feed" }),
  ]);
});

test("vital data that no request writes needs replicas", () => {
  const lossesIn = () => {
    const boxes = "| Chats DB | sql | | 100 | 1 | chatID |";
    return findingsIn(gradeChanged("whatsapp", { boxes }).design!, "machine");
  };
  expect(lossesIn()).toMatchObject([
    fails("single-machine-loses-data", { box: "Chats DB", data: "members" }),
  ]);
});
