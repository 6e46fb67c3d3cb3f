import { expect, test } from "vitest";
import { writeFindings } from "../../../fixtures/write-findings.ts";

const SWEEP = "Sweeper->>Order DB: write orders [guard=state]";
const RECOVER = "Reconciler->>Payments DB: write payments [guard=state";

test.each([
  ["commit=separate", ["job-done-too-early"]],
  ["", ["ask-attribute?"]],
  ["commit=together", []],
])("a job returns the stock in a second step with [%s]", (how, expected) => {
  const edits: [string, string][] = [
    ["read orders [state=pending]", "read orders []"],
    [`${SWEEP} + write stock []`, `${SWEEP}\nSweeper->>Order DB: write stock [${how}]`],
  ];
  expect(writeFindings("shopping-cart", edits)).toEqual(expected);
});

test.each([
  [", state=done]", ["job-done-too-early, no run"]],
  ["]", ["ask-attribute?"]],
  [", state=failed]", []],
  [", state=done] + write outbox []", []],
])("a job recovers a payment with [guard=state%s", (rest, expected) => {
  const ours = `${RECOVER}] + write refunds [guard=state] + write outbox []`;
  // Without its own recovery, the refund gets a question that is of no interest here.
  const findings = writeFindings("payments", [[ours, RECOVER + rest]]);
  expect(findings.filter((it) => it !== "ask-duplicate-stops?")).toEqual(expected);
});

test("a job that recovers a payment need not write what a refund commits with that payment", () => {
  const refunded = "write refunds [guard=state, state=done]";
  const edits: [string, string][] = [
    [refunded, `write payments [guard=state] + ${refunded}`],
    [
      `${RECOVER}] + write refunds [guard=state] + write outbox []`,
      `${RECOVER}, state=done] + write ledger [key=row]`,
    ],
  ];
  expect(writeFindings("payments", edits)).toEqual([]);
});
