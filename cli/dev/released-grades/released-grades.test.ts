import { expect, test } from "vitest";
import { openSystem } from "../../../graders/designs/authoring/open/open-system.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { gradeOf, readRecord, recordedSystems } from "../../../graders/fixtures/released-grades.ts";

// After a deliberate change of a rule, record the grades again with record-grades.ts, and read the difference.
test.for(recordedSystems())("the designs for %s get their recorded grades", async (slug) => {
  const system = await openSystem(PACKAGE_ROOT, slug);
  const recorded = readRecord(slug);
  expect(recorded.map(({ name, text }) => ({ name, ...gradeOf(system, text) }))).toEqual(
    recorded.map(({ name, passes, points, findings }) => ({ name, passes, points, findings })),
  );
});
