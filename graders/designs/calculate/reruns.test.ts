import { expect, test } from "vitest";
import { judgeChanged } from "../../fixtures/design-sheet.ts";
import { gatesOf, judgeToy } from "../../fixtures/toy-design.ts";
import { asksFor, fails, findingsIn } from "../../fixtures/findings.ts";

const pay = `Checkout->>Payment service: pay
  Payment service->>Payments DB: write payments [key=caller, state=pending]
  Payment service->>Provider: call [key=row]
  Payment service->>Payments DB: write payments [state=done] + write ledger`;
const FIND = "Reconciler->>Payments DB: read payments [state=pending]";
const RUN = "Reconciler->>Payment service: again";

test.for([
  [`${FIND}\n${RUN}`, []],
  [RUN, [asksFor("runs", "ask-task-question")]],
  [`${RUN} [runs=pay]`, []],
  [`${RUN} [runs=none]`, [fails("scenario-not-handled")]],
  [FIND, [fails("scenario-not-handled")]],
] as const)("a job that asks the provider: %j", ([jobs, expected]) => {
  const verdict = judgeChanged("payments", { requests: { pay }, jobs });
  expect(findingsIn(verdict, "question.timeout")).toMatchObject(expected);
});

const put = "API->>DB: write rows [state=pending]\nAPI->>Search: write index";
const job = "Worker->>DB: read rows [state=pending]\nWorker->>API: again";

test("a job or a consumer that runs the request again repairs a dual write", () => {
  expect(gatesOf({ put })).toMatchObject([fails("dual-write")]);
  expect(gatesOf({ put, job })).toEqual([]);
  expect(gatesOf({ put, job: "DB-)Worker: relay\nWorker->>API: again" })).toEqual([]);
});

test("the steps that are run again are shown, and add no load", () => {
  const verdict = judgeToy({ put, job });
  expect(verdict.paths.at(-1)!.steps[1]!.text).toContain("`put`");
  expect(verdict.boxes.find(({ name }) => name === "Search")!.requestsPerSecond).toBe(1_000);
});
