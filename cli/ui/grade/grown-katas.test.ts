import { expect, test } from "vitest";
import type { GradeReport } from "../../../graders/model/grade-report.ts";
import { upgradeStep } from "./grown-katas.ts";

const stepFor = (kata: string, detail: string, message = "") =>
  upgradeStep({ kata, detail, typeProblems: [{ message }] } as GradeReport);

test("an attempt that predates a part of its kata is told what to add, and no other is", () => {
  expect(stepFor("geo-blocking", "", "Property 'issuePass' is missing in type")).toBe(
    "This kata has gained issuePass and edgeAccepts since release 0.3.0. An earlier pass still counts. Read what to add: kata show geo-blocking",
  );
  expect(stepFor("canary-rollout", "It does not export planRollout.")).toContain(
    "gained planRollout",
  );
  expect(
    stepFor("cache-admission", "It does not export planFill. It exports AdmissionPolicy."),
  ).toBeUndefined();
});
