import { expect, test } from "vitest";
import { fails } from "../../../fixtures/findings.ts";
import { gatesOf } from "../../../fixtures/toy-design.ts";

const WRITE = "API->>DB: write rows";

test("a webhook is answered only once its event is stored, unless a job reconciles", () => {
  const [call, reply] = ["Bank->>API: paid [spread=dns]", "API-->>Bank: 200"];
  const early = [call, reply, WRITE].join("\n");
  const reconcile =
    "sequenceDiagram\nWorker->>DB: read rows [state=pending]\nWorker->>DB: write rows";
  expect(gatesOf({ job: early })).toMatchObject([fails("webhook-answered-too-early")]);
  expect(gatesOf({ job: [call, WRITE, reply].join("\n") })).toEqual([]);
  expect(gatesOf({ job: `${early}\n${reconcile}` })).toEqual([]);
});

test("a webhook inside a request is answered only once its event is stored", () => {
  const start = `${WRITE} [state=pending]
    API-->>Client: 202
    Client->>Bank: call
    Bank->>API: paid [spread=dns]`;
  const [store, reply] = [`${WRITE} [state=done]`, "API-->>Bank: 200"];
  const early = [start, reply, store].join("\n");
  expect(gatesOf({ put: early })).toMatchObject([fails("webhook-answered-too-early")]);
  expect(gatesOf({ put: [start, store, reply].join("\n") })).toEqual([]);
  expect(gatesOf({ put: [start, store].join("\n") })).toEqual([]);
});
