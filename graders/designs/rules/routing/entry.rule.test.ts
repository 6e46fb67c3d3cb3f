import { describe, expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails } from "../../../fixtures/findings.ts";
import { shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { gatesOf, judgeToy } from "../../../fixtures/toy-design.ts";
import { answered, judge } from "../../../fixtures/whole-shortener.ts";

describe("in a mock interview of edition 3, clients that call a service directly", () => {
  const direct = shortenerSheet({ edition: 3 }).replace(" [spread=dns]", "");

  test("are asked about once, and calls between services never", () => {
    expect(judge(direct, 3).questions.map(({ rule }) => rule)).toEqual(["ask-what-spreads"]);
    expect(judgeChanged("recommendations", {}).questions).toEqual([]);
  });

  test("get the load balancer that their author answers with, which needs no size", () => {
    const { missedGates, boxes, paths } = judge(
      answered(direct, "ask-what-spreads", "balancer", 3),
      3,
    );
    expect(missedGates).toEqual([]);
    expect(boxes.find(({ kind }) => kind === "balancer")).not.toHaveProperty("size");
    for (const { steps } of paths) expect(steps[0]?.text).toContain("Load balancer");
  });

  test("fail if nothing spreads them", () => {
    expect(judge(answered(direct, "ask-what-spreads", "spread=none", 3), 3).missedGates).toEqual([
      "entry",
    ]);
  });
});

const unspread = { get: "Client->>API: get [spread=none]\nAPI->>DB: read rows" };

test("the finding names the service that nothing spreads requests over", () => {
  expect(gatesOf(unspread)).toMatchObject([fails("requests-not-spread", { box: "API" })]);
});

test("a route by key spreads requests too", () => {
  const put = "Client->>API: put [route=by:userID]\nAPI->>DB: write rows";
  expect(gatesOf({ put, get: "Client->>API: get\nAPI->>DB: read rows" })).toEqual([]);
});

test("a single machine needs nothing in front of it", () => {
  const { missedGates } = judgeToy({ ...unspread, box: "API | service | 1" });
  expect(missedGates).toContain("machine");
  expect(missedGates).not.toContain("entry");
});

test("the first edition does not judge how requests are spread", () => {
  expect(gatesOf({ ...unspread, edition: 1 })).toEqual([]);
});

test("a call over a connection that is already open needs no spreading", () => {
  const gates = gatesOf({
    getTask: { ways: [{ hold: 1 }] },
    get: "Client->>LB: connect\nLB->>API: hold",
    put: "Client->>API: put\nAPI->>DB: write rows",
  });
  expect(gates).toEqual([]);
});
