import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";
import { costsPoints, fails, findingsIn } from "../../../fixtures/findings.ts";

const task = { provider: { latency: "ms", slow: "20 * second" } };
const WRITE = "API->>DB: write rows";

// 1,000 calls a second wait for 20 s each, and a server holds 2,000 of them.
test.each<ToyCase>([
  [
    "nine servers wait",
    { put: `${WRITE}\nAPI->>Bank: call` },
    [
      costsPoints("overloaded-by-slow-provider", {
        box: "API",
        resource: "waitingCalls",
        amount: 20_000,
        machines: 9,
      }),
    ],
  ],
  [
    "nine workers wait in an internal request",
    {
      put: "Client->>Worker: put\nWorker->>DB: write rows\nWorker->>Bank: call",
      putTask: { isInternal: true },
    },
    [],
  ],
  ["ten servers wait", { put: `${WRITE}\nAPI->>Bank: call`, box: "API | service | 10" }, []],
  ["nine servers give up after 5 s", { put: `${WRITE}\nAPI->>Bank: call [timeout=5s]` }, []],
  [
    "nine workers wait behind a queue",
    { put: `${WRITE}\nDB-)Kafka: relay\nKafka-)Worker: deliver\nWorker->>Bank: call` },
    [],
  ],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy({ task, ...toy }), "slowProvider")).toMatchObject(expected);
});

test("six servers cannot hold the calls to a slow payment provider", () => {
  const verdict = judgeChanged("payments", { boxes: "| Payment service | service | 6 |" });
  expect(findingsIn(verdict, "slowProvider")).toMatchObject([
    fails("overloaded-by-slow-provider", {
      machines: 6,
      resource: "waitingCalls",
      amount: expect.closeTo(35_400, -2),
    }),
  ]);
});
