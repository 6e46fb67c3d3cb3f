import { describe, expect, test } from "vitest";
import { gradeChanged, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asksFor, fails, type Finding, findingsIn } from "../../../fixtures/findings.ts";
import { gatesOf } from "../../../fixtures/toy-design.ts";

const WRITE = "API->>DB: write rows";
const INDEX = "Kafka-)Worker: deliver [ack=after]\nWorker->>Search: write index";
const PAY = `Checkout->>Payment service: pay
  Payment service->>Payments DB: write payments [key=caller, state=pending]
  Payment service->>Provider: call [key=row]`;

describe("a write that nobody waits for", () => {
  const ACKED_EARLY = [fails("acknowledged-too-early", { box: "Worker", step: "write rows" })];

  test.each([
    ["API-)Worker: store it", [fails("answer-before-disk")]],
    ["API->>Bus: send\nBus-)Worker: deliver", [fails("answer-before-disk")]],
    [
      "API-->>Client: 202\nAPI->>Kafka: send\nKafka-)Worker: deliver",
      [fails("answer-before-disk")],
    ],
    ["API-)Kafka: send\nKafka-)Worker: deliver [ack=after]", [asksFor("ack")]],
    [
      "API-)Kafka: send [ack=none]\nKafka-)Worker: deliver",
      [fails("send-not-confirmed", { to: "Kafka" })],
    ],
    ["API->>Kafka: send\nKafka-)Worker: deliver", [asksFor("ack")]],
    ["API->>Kafka: send\nKafka-)Worker: deliver [ack=before]", ACKED_EARLY],
    ["API->>Kafka: send\nKafka-)Worker: deliver\nWorker->>Kafka: ack", ACKED_EARLY],
    ["API-)Kafka: send [ack=stored]\nWorker->>Kafka: deliver [ack=after]", []],
    [
      "API->>Kafka: send\nKafka-)API: deliver [ack=after]\nAPI->>Bus: send\nBus-)Worker: deliver [ack=after]",
      [fails("message-not-kept", { box: "Bus" })],
    ],
  ])("%j", (steps, expected) => {
    expect(gatesOf({ put: `${steps}\nWorker->>DB: write rows` })).toMatchObject(expected);
  });

  test("a worker that acknowledges first can lose its work", () => {
    const crashesWith = (...last: string[]) => {
      const pay = [PAY, "Payments DB-)Kafka: relay", "Kafka-)Ledger worker: deliver", ...last];
      return findingsIn(judgeChanged("payments", { requests: { pay: pay.join("\n") } }), "crash");
    };
    const ack = "Ledger worker->>Kafka: ack";
    const write = "Ledger worker->>Ledger DB: write ledger";
    expect(crashesWith(ack, write)).toMatchObject([fails("acknowledged-too-early")]);
    expect(crashesWith(write, ack)).toEqual([]);
  });

  test("an answer before the first durable write loses it", () => {
    const follow = `Client->>Feed service: follow
      Feed service-->>Client: 204
      Feed service->>Follows DB: write follows`;
    expect(findingsIn(judgeChanged("twitter", { requests: { follow } }), "crash")).toMatchObject([
      fails("answer-before-disk", { request: "follow", step: "write follows" }),
    ]);
  });

  test.each([1, 2])("in edition %i, an answer waits for no other branch of `par`", (edition) => {
    const crashesWith = (steps: string) => {
      const click = `Browser->>Balancer: click
        Balancer->>Click service: click
        ${steps}
        Click log-)Counter: deliver [ack=after]
        Counter->>Counter: read impressions + write impressions
        loop every 1m
          Counter->>Counts DB: write counts [key=same, mode=overwrite]
          Counter->>Click archive: write clicks
        end`;
      const { design } = gradeChanged("ad-click-aggregation", { requests: { click } }, { edition });
      return findingsIn(design!, "crash");
    };
    const send = "Click service->>Click log: send [route=by:impressionID]";
    const reply = "Click service-->>Browser: 302";
    const lost = [fails("answer-before-disk")];
    expect(crashesWith(`${send}\n${reply}`)).toEqual([]);
    expect(crashesWith(`par\n${send}\nand\n${reply}\nend`)).toMatchObject(lost);
    expect(crashesWith(`par\n${reply}\nand\n${send}\nend`)).toMatchObject(lost);
  });
});

describe("a second write", () => {
  const DUAL_WRITE = fails("dual-write", { request: "put", box: "DB" });

  test.each([
    ["\nAPI->>Search: write index", [DUAL_WRITE]],
    [`\nAPI->>Kafka: send\n${INDEX}`, [DUAL_WRITE]],
    [`\nDB-)Kafka: relay\n${INDEX}`, []],
    [
      `\nDB-)Kafka: relay\n${INDEX.replace("->>", "-)")}`,
      [fails("hand-off-not-awaited", { to: "Search" })],
    ],
    [`\nAPI->>DB: write outbox\nDB-)Kafka: relay\n${INDEX}`, [asksFor("commit")]],
    [`\nAPI->>DB: write outbox [commit=separate]\nDB-)Kafka: relay\n${INDEX}`, [DUAL_WRITE]],
    ["\nAPI->>Bank: call [key=row]\nAPI->>DB: write index [commit=together]", [DUAL_WRITE]],
    ["\nAPI->>DB: write index + write outbox", [asksFor("commit")]],
    ["\nAPI-)DB: write index [commit=together]", [fails("hand-off-not-awaited", { to: "DB" })]],
    ["\nAPI-)DB: write clicks", []],
  ])("%j", (rest, expected) => {
    expect(gatesOf({ put: WRITE + rest })).toMatchObject(expected);
  });

  test.each<[string, string, Finding[]]>([
    [" + write outbox", "read outbox", []],
    ["\nAPI->>Search: write index", "read rows", [asksFor("state", "ask-repaired-rows")]],
    ["\nAPI->>Search: write index", "read rows [state=pending]", []],
    ["\nAPI->>Search: write index", "read other [state=pending]", [DUAL_WRITE]],
    [
      " [state=done]\nAPI->>Search: write index",
      "read rows [state=pending]",
      [{ ...DUAL_WRITE, note: { rule: "repair-job-misses-rows" } }],
    ],
    [" [state=done]\nAPI->>Search: write index", "read rows [state=gaps]", []],
  ])("%j, with a job that does %j", (rest, read, expected) => {
    const job = `Worker->>DB: ${read}\nWorker->>Search: write index`;
    expect(gatesOf({ put: WRITE + rest, job })).toMatchObject(expected);
  });

  test.each(["write rows + write index", "write outbox\nDB-)Search: write index"])(
    "a safe %j does not hide an earlier dual write",
    (step) => {
      const put = `${WRITE}\nAPI->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nWorker->>DB: ${step}`;
      expect(gatesOf({ put })).toMatchObject([DUAL_WRITE]);
    },
  );

  test.each([
    ["Payments DB: write payments [state=done] + write ledger", "", []],
    ["Ledger DB: write ledger", "", [fails("dual-write", { step: "write ledger" })]],
    [
      "Ledger DB: write ledger",
      "Reconciler->>Payments DB: read payments [state=gaps]\nReconciler->>Ledger DB: write ledger",
      [],
    ],
    [
      "Payments DB: write payments [state=done] + write outbox",
      `Reconciler->>Payments DB: read outbox
      Reconciler-)Kafka: send [ack=stored]
      sequenceDiagram
      Kafka-)Ledger worker: deliver [ack=after]
      Ledger worker->>Ledger DB: write ledger`,
      [],
    ],
  ])("a payment that ends at %j, with the job %j", (last, jobs, expected) => {
    const pay = `${PAY}\nPayment service->>${last}`;
    const verdict = judgeChanged("payments", { requests: { pay }, jobs });
    expect(findingsIn(verdict, "crash")).toMatchObject(expected);
  });
});

describe("a record that says the work is done", () => {
  test.each([
    [
      `API->>Redis: write clicks [key=caller]\n${WRITE}`,
      [asksFor("state", "ask-retry-after-crash")],
    ],
    [
      `API->>Redis: write clicks [key=caller, state=done]\n${WRITE}`,
      [fails("duplicate-marked-too-early", { data: "clicks", step: "write rows" })],
    ],
    [`API->>Redis: write clicks [key=caller, state=pending]\n${WRITE}`, []],
    [`${WRITE} + write clicks [key=caller]`, []],
  ])("of duplicates: %j", (put, expected) => {
    expect(gatesOf({ rows: { once: { guard: "clicks" } }, put })).toMatchObject(expected);
  });

  test.each([
    [
      `par\nAPI->>Worker: work resize\nand\n${WRITE} [state=done]\nend`,
      [fails("done-too-early", { data: "rows", step: "work resize" })],
    ],
    [`API->>Worker: work resize\n${WRITE} [state=done]`, []],
  ])("of a row: %j", (put, expected) => {
    const putTask = { doneAfter: { rows: "work resize" } };
    expect(gatesOf({ putTask, put })).toMatchObject(expected);
  });
});
