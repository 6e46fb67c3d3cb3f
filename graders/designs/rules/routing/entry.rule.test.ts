import { describe, expect, test } from "vitest";
import { fails } from "../../../fixtures/findings.ts";
import { shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { gatesOf, judgeToy } from "../../../fixtures/toy-design.ts";
import { judge } from "../../../fixtures/whole-shortener.ts";

describe("in a mock interview, clients that call a service directly", () => {
  const direct = shortenerSheet().replace(" [spread=dns]", "");

  test("are assumed to be spread, without a question", () => {
    const { questions, assumptions } = judge(direct);
    expect(questions).toEqual([]);
    expect(assumptions).toContainEqual(expect.objectContaining({ attribute: "spread" }));
  });

  test("fail if nothing spreads them", () => {
    expect(judge(shortenerSheet().replace("spread=dns", "spread=none")).missedGates).toEqual([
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

test("a call over a connection that is already open needs no spreading", () => {
  const gates = gatesOf({
    getTask: { ways: [{ hold: 1 }] },
    get: "Client->>LB: connect\nLB->>API: hold",
    put: "Client->>API: put\nAPI->>DB: write rows",
  });
  expect(gates).toEqual([]);
});
