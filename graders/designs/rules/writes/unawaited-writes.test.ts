import { expect, test } from "vitest";
import { fails } from "../../../fixtures/findings.ts";
import { gatesOf, judgeToy } from "../../../fixtures/toy-design.ts";
import { textOf } from "../../advice/wording/word.ts";

test("a safe delete from an index makes up for no lost write", () => {
  const put = `API->>DB: write rows
    DB-)Kafka: relay
    Kafka-)Worker: deliver [ack=after]
    Worker-)Search: write index
    Worker->>Search: delete index`;
  expect(gatesOf({ put })).toMatchObject([fails("hand-off-not-awaited", { to: "Search" })]);
});

test("a delete from an index must be safe if the index is written only after a failure", () => {
  const put = `API->>DB: write rows
    API->>Search: delete index
    opt failure
    API->>Search: write index
    end`;
  expect(gatesOf({ put })).toMatchObject([fails("dual-write", { step: "write index" })]);
});

test.for([
  ["dual-write", "API->>Search"],
  [
    "acknowledged-too-early",
    "DB-)Kafka: relay\nKafka-)Worker: deliver [ack=before]\nWorker->>Search",
  ],
])("%s calls a lost delete a delete, and keeps its step", ([rule, way]) => {
  const { checks } = judgeToy({ put: `API->>DB: write rows\n${way}: delete index` });
  const fault = checks.flatMap(({ faults }) => faults).find((it) => it.rule === rule)!;
  expect(fault.params).toMatchObject({ step: "write index" });
  expect(textOf(fault, "terminal")).toContain("nothing will ever delete `index`");
});

test("a reply does not wait for the commit of a later transaction", () => {
  const put = `critical transaction
    API->>DB: write rows
    end
    API-->>Client: 201
    API->>DB: BEGIN
    API->>DB: write audit
    API->>DB: COMMIT`;
  expect(gatesOf({ put })).toEqual([]);
});

test.each([
  ["API-->>Client: 201\nAPI->>DB: write outbox [commit=together]", [fails("answer-before-disk")]],
  ["API->>DB: write outbox [commit=together]\nAPI-->>Client: 201", []],
  ["API-->>Client: 201\nAPI->>DB: COMMIT", [fails("answer-before-disk")]],
  ["API->>DB: COMMIT\nAPI-->>Client: 201", []],
  ["opt duplicate\nAPI-->>Client: 409\nend\nAPI->>DB: COMMIT\nAPI-->>Client: 201", []],
  ["API-->>Client: 409 if it is taken\nAPI->>DB: COMMIT\nAPI-->>Client: 201", []],
  ["API-->>Client: 201 or 409\nAPI->>DB: COMMIT", [fails("answer-before-disk")]],
])("a reply waits for its transaction to commit: %j", (steps, expected) => {
  expect(gatesOf({ put: `API->>DB: write rows\n${steps}` })).toMatchObject(expected);
});
