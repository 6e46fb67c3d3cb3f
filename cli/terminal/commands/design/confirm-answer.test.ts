import { expect, onTestFinished, test } from "vitest";
import { Candidate } from "../../../dev/e2e/candidate.ts";
import { confirmAnswer } from "./confirm-answer.ts";

test("a script that runs in a terminal is warned, and never waits for a key", async () => {
  const user = new Candidate();
  await user.kata("plan", "--start", "today", "--days", "14");
  const { isTTY } = process.stdin;
  process.stdin.isTTY = true;
  onTestFinished(() => void (process.stdin.isTTY = isTTY));
  const payments = { slug: "payments", title: "Payments" } as never;
  for (const [isTty, isJson] of [
    [false, false],
    [true, true],
  ] as const) {
    let said = "";
    const ctx = { ...user.context((text) => void (said += text)), isTty, stderrIsTty: true };
    expect(await confirmAnswer(ctx, payments, isJson)).toBe(true);
    expect(said).toContain("Your plan keeps Payments");
    expect(said).not.toContain("[y/N]");
  }
});
