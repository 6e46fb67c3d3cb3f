import { expect, test } from "vitest";
import { asksFor, fails, type ExpectedFinding } from "../../../fixtures/findings.ts";
import { gatesOf } from "../../../fixtures/toy-design.ts";

const putTask = { mustFollow: ["write index"] };
const put = "API->>DB: write rows [state=pending] + write index";
const FIND = "Worker->>DB: read rows [state=pending]";
const DONE = "Worker->>DB: write rows [state=done]";
const WORK = "Worker->>DB: write index";
const TOO_EARLY = [fails("job-done-too-early", { data: "rows", step: "write index" })];

test.each<[string, ExpectedFinding[]]>([
  [`${DONE}\n${WORK} [commit=separate]`, TOO_EARLY],
  [`${DONE}\nWorker->>Search: write index`, TOO_EARLY],
  [`opt timeout\n${DONE}\n${WORK} [commit=separate]\nend`, TOO_EARLY],
  [`${DONE}\n${WORK}`, [asksFor("commit")]],
  [`Worker->>DB: write rows\nWorker->>Search: write index`, [asksFor("state")]],
  [`${DONE}\n${WORK} [commit=together]`, []],
  [`${DONE} + write index`, []],
  [`${WORK}\n${DONE}`, []],
  [`Worker->>DB: write rows\nWorker->>Search: write index\n${DONE}`, []],
  [`${DONE}\nWorker->>DB: write clicks [commit=separate]`, []],
  [`${DONE}\nopt failure\n${WORK} [commit=separate]\nend`, []],
  [`alt [] paid\n${DONE}\nelse [] declined\n${WORK} [commit=separate]\nend`, []],
])("a job that goes on with %j", (steps, expected) => {
  const job = `${FIND}\n${steps}`;
  expect(gatesOf({ putTask, put, job })).toMatchObject(expected);
});

test("a relay may delete an outbox row only once it has sent the message", () => {
  const gatesWith = (...steps: string[]) =>
    gatesOf({
      putTask,
      put: "API->>DB: write rows + write outbox",
      box: "Poller | worker | 2",
      job: `Poller->>DB: read outbox
        ${steps.join("\n")}
        Kafka-)Worker: deliver [ack=after]
        Worker->>Search: write index`,
    });
  const [send, remove] = ["Poller->>Kafka: send", "Poller->>DB: delete outbox"];
  expect(gatesWith(send, remove)).toEqual([]);
  expect(gatesWith(remove, send)).toMatchObject([fails("job-done-too-early", { data: "outbox" })]);
});

test.each([
  [":rowId", []],
  [":nextRowId", [asksFor("state")]],
])("a later write of the row %s decides whether the first is only a lease", (id, expected) => {
  const job = `${FIND}
    Worker->>DB: update rows set owner = :worker where id = :rowId
    Worker->>Search: write index
    Worker->>DB: update rows set owner = :worker where id = ${id}`;
  expect(gatesOf({ putTask, put, job })).toMatchObject(expected);
});
