import { expect, test } from "vitest";
import { gradeChanged, gradeEdited } from "../../../fixtures/design-sheet.ts";
import type { WorksheetReport } from "../points/worksheet-report.ts";

const OPTIONS = { edition: 4 };

function assumedIn({ design }: WorksheetReport, id: string): string[] {
  const { state, assumed = [] } = design!.challenges.find((it) => it.id === id)!;
  expect(state).toBe("passed");
  return assumed.map(({ rule }) => rule);
}

test.for([
  ["celebrity", "except=largest", "assumed-logic"],
  ["serverDies", "ack=after", "assumed-safe"],
] as const)("a pass of %s says that kata has assumed %s", ([id, stated, rule]) => {
  const silent = gradeEdited("twitter", { edits: [[`[${stated}]`, "[]"]] }, OPTIONS);
  expect(assumedIn(silent, id)).toContain(rule);
  expect(assumedIn(gradeEdited("twitter", { edits: [] }, OPTIONS), id)).not.toContain(rule);
});

test.for([true, false])("a pass says whether kata has chosen the replicas: %s", (isUnsized) => {
  const report = gradeChanged("url-shortener", { isUnsized }, OPTIONS);
  expect(assumedIn(report, "machineDies").includes("assumed-replicas")).toBe(isUnsized);
});
