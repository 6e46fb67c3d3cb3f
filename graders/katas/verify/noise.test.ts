import { join } from "node:path";
import { expect, test } from "vitest";
import { loadKata } from "../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import type { BudgetResult } from "../../model/grade-report.ts";
import { budgetFits } from "./checks/budget-fits.ts";
import type { Evidence } from "./evidence.ts";
import { JobQueue } from "./job-queue.ts";
import { separateNoise } from "./noise.ts";
import { isProof } from "./verification-cache.ts";
import type { Verification } from "./verify-kata.ts";

const kata = loadKata({ root: join(PACKAGE_ROOT, "graders/fixtures/root") }, "shelf");

test.each([
  { results: ["time inconclusive"], isBusy: false, findings: 0 },
  { results: ["time over"], isBusy: false, findings: 1 },
  { results: ["growth over", "memory not-run"], isBusy: true, findings: 0 },
  { results: ["count over", "memory not-run"], isBusy: true, findings: 2 },
  { results: ["memory over"], isBusy: true, findings: 1 },
])("$results, busy $isBusy: $findings findings, and no proof", ({ results, isBusy, findings }) => {
  const reference = results.map((id) => {
    const [kind, outcome] = id.split(" ");
    return { id, kind, outcome } as BudgetResult;
  });
  const evidence: object = { kata, budgets: { reference } };
  const sorted = separateNoise(budgetFits.find(evidence as Evidence), isBusy);
  expect(sorted.findings).toHaveLength(findings);
  expect(sorted.notMeasured).toHaveLength(results.length - findings);
  const verification: object = { depth: "full", ...sorted };
  expect(isProof(verification as Verification)).toBe(false);
});

test("a job that runs alone overlaps no other, even after one has failed", async () => {
  const queue = new JobQueue(2);
  const log: string[] = [];
  const job = (name: string) => async () => {
    log.push(name.toUpperCase());
    await new Promise(setImmediate);
    log.push(name);
    if (name === "a") throw new Error("failed");
  };
  const jobs = ["a", "b", "c", "d"].map((name) => queue.run(job(name), { alone: name === "c" }));
  await Promise.allSettled(jobs);
  expect(log.join("")).toBe("ABabCcDd");
});
