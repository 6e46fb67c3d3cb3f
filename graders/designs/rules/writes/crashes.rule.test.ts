import { describe, expect, test } from "vitest";
import { gradeChanged, judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asksFor, fails, type ExpectedFinding, findingsIn } from "../../../fixtures/findings.ts";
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
    ["API->>Kafka: send\nKafka-)Worker: deliver", []],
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
    expect(crashesWith(ack, write)).toMatchObject([{ rule: "ask-finishing-job" }]);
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

  test("an answer waits for no other branch of `par`", () => {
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
      const { design } = gradeChanged("ad-click-aggregation", { requests: { click } });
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

  test.each<[string, string, ExpectedFinding[]]>([
    [" + write outbox", "read outbox", []],
    ["\nAPI->>Search: write index", "read rows", [asksFor("state", "ask-repaired-rows")]],
    ["\nAPI->>Search: write index", "read rows [state=pending]", []],
    [
      "\nAPI->>Search: write index",
      "read other [state=pending]",
      [{ ...fails("ask-finishing-job"), isQuestion: true }],
    ],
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
    ["Ledger DB: write ledger", "", [{ rule: "ask-client-resends" }]],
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
    const faults = findingsIn(verdict, "crash").filter(
      ({ rule }) => rule !== "ask-duplicate-stops",
    );
    expect(faults).toMatchObject(expected);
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

describe("a compensation is not the work", () => {
  const REFUND = "Booking service->>Provider: call [key=row]";

  test.each<[string, ExpectedFinding[]]>([
    [`opt failure\n${REFUND}\nend`, []],
    [`break the seat is gone\n${REFUND}\nend`, []],
    [`opt [] the seat is gone\n${REFUND}\nend`, []],
    [`alt success\nBooking service-)Fan: push\nelse\n${REFUND}\nend`, []],
    [
      `opt failure\nBooking service->>Refunds: send\nend
      Refunds-)Reconciler: deliver\nReconciler->>Provider: call [key=row]`,
      [],
    ],
    [REFUND, [fails("done-too-early")]],
    [`alt [] capture\n${REFUND}\nelse [] void\n${REFUND}\nend`, [fails("done-too-early")]],
  ])("%j", (rest, expected) => {
    const buy = `Fan->>Provider: call [key=row]
      Provider->>Booking service: webhook
      Booking service->>Booking DB: write seats [guard=state] + write bookings [state=done, key=same]
      ${rest}`;
    const boxes = "| Refunds | queue |";
    const verdict = judgeChanged("ticket-booking", { boxes, requests: { buy } });
    expect(findingsIn(verdict, "crash")).toMatchObject(expected);
  });
});

describe("the reply", () => {
  const REPLY = "API-->>Client: 201";
  const BATCH = `loop every 200ms\n${WRITE}\nend`;
  const EARLY = [fails("answer-before-disk")];

  test.each<[string, ExpectedFinding[]]>([
    [`${BATCH}\n${REPLY}`, []],
    [`loop every 200ms\n${WRITE}\n${REPLY}\nend`, []],
    [`API->>Worker: add\n${BATCH.replace("API", "Worker")}\nWorker-->>API: ok\n${REPLY}`, []],
    [`API->>Worker: add\nWorker-->>API: ok\n${BATCH.replace("API", "Worker")}\n${REPLY}`, EARLY],
    [`API-)Worker: add\n${BATCH.replace("API", "Worker")}\n${REPLY}`, EARLY],
    [`${REPLY}\n${BATCH}`, EARLY],
    [BATCH, EARLY],
  ])("and a batch: %j", (put, expected) => {
    expect(gatesOf({ put })).toMatchObject(expected);
  });

  test("waits a whole period for its batch", () => {
    const toy = { put: `${BATCH}\n${REPLY}`, putTask: { maxLatency: "200 * ms" } };
    expect(gatesOf(toy)).toHaveLength(1);
    expect(gatesOf({ ...toy, putTask: { maxLatency: "400 * ms" } })).toEqual([]);
  });

  test("must follow the write that a relay carries, also in a client's second call", () => {
    const putWith = (...steps: string[]) =>
      [WRITE, REPLY, "Client->>API: complete", ...steps, "DB-)Kafka: relay", INDEX].join("\n");
    const outbox = `${WRITE} + write outbox`;
    expect(gatesOf({ put: putWith(outbox, REPLY) })).toEqual([]);
    expect(gatesOf({ put: putWith(REPLY, outbox) })).toMatchObject(EARLY);
  });
});

describe("a saga", () => {
  const box = "Sagas | sql | | 1 | 3";
  const [open, close] = ["pending", "done"].map((it) => `API->>Sagas: write sagas [state=${it}]`);
  const index = "API->>Search: write index";
  const job = "API->>Sagas: read sagas [state=pending]\nAPI->>API: [] resume";

  test.each([
    [[open, WRITE, index, close], []],
    [[open, WRITE, close, index], [fails("dual-write")]],
    [[WRITE, open, index, close], [fails("dual-write")]],
  ])("%j", (steps, expected) => {
    expect(gatesOf({ box, put: steps.join("\n"), job })).toMatchObject(expected);
  });
});

test("a client that resends until it is answered repeats a message too", () => {
  const gatesWith = (...steps: string[]) =>
    gatesOf({
      put: [...steps, "Kafka-)Worker: deliver [ack=after]", "Worker->>DB: write index"].join("\n"),
    });
  const loop = "loop until acknowledged\nClient->>API: put [spread=dns]";
  const keyed = `${WRITE} [key=caller, onConflict=continue]`;
  const [send, reply] = ["API->>Kafka: send", "API-->>Client: ok"];
  const lost = [fails("dual-write")];
  expect(gatesWith(loop, keyed, send, reply, "end")).toEqual([]);
  expect(gatesWith("Client->>API: put [spread=dns, fail=retry]", keyed, send, reply)).toEqual([]);
  expect(gatesWith(keyed, send, reply)).toMatchObject(lost);
  expect(gatesWith(loop, keyed, reply, send, "end")).toMatchObject(lost);
  expect(gatesWith(loop, WRITE, send, reply, "end")).toEqual([]);
});

describe("a failure branch excuses no step of a success", () => {
  const FAILED = `${WRITE} [state=failed]`;
  const RELAY = `DB-)Kafka: relay\n${INDEX.replace("after", "before")}`;

  test.each([
    [`alt [] ok\n${WRITE}\nelse [] declined\n${FAILED}\nend\n${RELAY}`],
    [`${WRITE}\nopt failure\n${FAILED}\nend\n${RELAY}`],
    [`alt [] valid\n${WRITE}\nopt [] declined\n${FAILED}\nend\n${RELAY}\nelse [] invalid\nend`],
    [`alt [] valid\n${WRITE}\nopt failure\n${FAILED}\nend\n${RELAY}\nelse [] invalid\nend`],
  ])("%j", (put) => {
    expect(gatesOf({ put })).toMatchObject([fails("acknowledged-too-early")]);
  });

  test("a call in the branch that marks the row as done is the work", () => {
    const buy = `Fan->>Provider: call [key=row]
      Provider->>Booking service: webhook
      alt [] still held
      Booking service->>Booking DB: write seats [guard=state] + write bookings [state=done, key=same]
      Booking service->>Provider: call [key=row] capture
      else [] gone
      Booking service-)Fan: push
      end`;
    const verdict = judgeChanged("ticket-booking", { requests: { buy } });
    expect(findingsIn(verdict, "crash")).toMatchObject([fails("done-too-early")]);
  });
});
