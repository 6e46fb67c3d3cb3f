import { expect, test } from "vitest";
import { asksFor, fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy } from "../../../fixtures/toy-design.ts";

// 40 ms to the user, 5.2 ms in API at 4.7% of its capacity, and 5.6 ms in DB at 11%.
test.each([
  [51, []],
  [50, [fails("request-too-slow", { request: "get", ms: 51, limitMs: 50, box: "DB" })]],
])("a request of 51 ms, where %i are allowed", (limitMs, expected) => {
  const verdict = judgeToy({ getTask: { maxLatency: `${limitMs / 1_000} * second` } });
  expect(findingsIn(verdict, "latency")).toMatchObject(expected);
});

test.each([
  [10, []],
  [11, [fails("polls-too-seldom", { request: "get", delaySeconds: 11, limitSeconds: 10 })]],
])("a poll every %i s, where 10 are allowed", (seconds, expected) => {
  const getTask = { devices: { count: 9, wokenBy: "put", maxDelay: "10 * second" } };
  const get = `loop every ${seconds}s\nClient->>API: get\nAPI->>DB: read rows\nend`;
  expect(findingsIn(judgeToy({ getTask, get }), "latency")).toMatchObject(expected);
});

test.each([
  ["", "0.2", [asksFor("readers", "ask-readers")]],
  ["readers=one", "0.2", [fails("request-too-slow")]],
  ["readers=many", "0.2", []],
  ["", "0.04", [fails("request-too-slow")]],
])("100,000 reads with [%s], where %s s are allowed", (answer, limit, expected) => {
  const getTask = {
    rate: "0.01 / second",
    maxLatency: `${limit} * second`,
    ways: [{ "read rows": 100_000 }],
  };
  const verdict = judgeToy({ getTask, get: `API->>DB: read rows [${answer}]` });
  expect(findingsIn(verdict, "latency")).toMatchObject(expected);
});

test.each([1, 100_000])(
  "%i reads in bulk are on trust only if they need several rounds",
  (reads) => {
    const getTask = { rate: "0.01 / second", maxLatency: "second", ways: [{ "read rows": reads }] };
    const job = "loop every 1d\nWorker->>DB: read rows in bulk\nend";
    const { notChecked } = judgeToy({ getTask, job, get: "API->>DB: read rows in bulk" });
    expect(notChecked.some(({ rule }) => rule === "readers-not-checked")).toBe(reads > 1);
  },
);

// The request takes about 51 ms, and four more rounds in DB would add about 20 ms.
test.each([
  ["MGET rows", 100, false],
  ["read rows from parallel readers", 100, false],
  ["MGET rows", 60, true],
])("`%s` for 100 rows within %i ms, is on trust: %s", (step, ms, is) => {
  const ways = [{ "read rows": 100 }];
  const getTask = { rate: "0.01 / second", maxLatency: `${ms} * ms`, ways };
  const verdict = judgeToy({ getTask, get: `API->>DB: ${step}` });
  expect(findingsIn(verdict, "latency")).toEqual([]);
  expect(verdict.notChecked.some(({ rule }) => rule === "readers-not-checked")).toBe(is);
});
