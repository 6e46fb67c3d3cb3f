import { expect, test } from "vitest";
import { fails } from "../../../fixtures/findings.ts";
import { gatesOf } from "../../../fixtures/toy-design.ts";

const rows = { fresh: { within: "minute", after: ["put"] } };

test.each([
  ["5m", [fails("source-too-slow", { box: "DB", everySeconds: 300, limitSeconds: 60 })]],
  ["61s", [fails("source-too-slow", { everySeconds: 61 })]],
  ["60s", []],
  ["30s", []],
])("rows that may be a minute old, written every %s", (period, expected) => {
  const put = `API->>Kafka: send
    Kafka-)Worker: deliver [ack=after]
    loop every ${period}
      Worker->>DB: write rows
    end`;
  expect(gatesOf({ rows, put })).toMatchObject(expected);
});

test("a slow job does no harm beside a request that writes at once", () => {
  expect(gatesOf({ rows, job: "loop every 1h\nWorker->>DB: write rows\nend" })).toEqual([]);
});
