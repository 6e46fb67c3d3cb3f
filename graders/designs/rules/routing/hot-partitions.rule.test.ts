import { expect, test } from "vitest";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { gatesOf, judgeToy } from "../../../fixtures/toy-design.ts";

const rows = { shardKeys: { userID: {}, adID: { hotShare: 0.8 } } };
const hot = (perSecond: number) => [
  fails("hot-partition", {
    queue: "Kafka",
    key: "adID",
    consumer: "Worker",
    perSecond,
    limit: 5_000,
  }),
];

function gatesWith(key: string, rate: number, route = "") {
  return gatesOf({
    rows,
    putTask: { rate: `${rate} / second` },
    box: `Kafka | queue | | | | ${key}\nDB | sql | | 2 | 3 | userID`,
    put: `API->>Kafka: send [${route}]\nKafka-)Worker: deliver [ack=after]\nWorker->>DB: write rows`,
  });
}

// The busiest ad has 80% of the messages, and one worker takes 5,000 a second.
test.each([
  ["adID", 15_000, hot(12_000)],
  ["userID", 15_000, []],
  ["adID", 6_500, hot(5_200)],
  ["adID", 6_250, []],
])("a queue by %s with %i messages a second", (key, rate, expected) => {
  expect(gatesWith(key, rate)).toMatchObject(expected);
});

test("the route of a message counts, and not the key of its queue", () => {
  expect(gatesWith("userID", 15_000, "route=by:adID")).toMatchObject(hot(12_000));
  expect(gatesWith("adID", 15_000, "route=by:userID")).toEqual([]);
});

test("a later queue may have a hot key, since it may carry sums", () => {
  const put = `API->>Kafka: send
    Kafka-)Worker: deliver [ack=after]
    Worker->>Sums: send
    Sums-)Writer: deliver [ack=after]
    Writer->>DB: write rows`;
  const box = "Sums | queue | | | | adID\nWriter | worker | 9";
  const verdict = judgeToy({ rows, put, box, putTask: { rate: "15000 / second" } });
  expect(findingsIn(verdict, "request.put")).toEqual([]);
});
