import { expect, test } from "vitest";
import { gradeChanged } from "../../../graders/fixtures/design-sheet.ts";
import { scoreRows } from "./report-summary.ts";

test.each([
  [{ questions: "scan: a" }, []],
  [
    { questions: "warmUp: a" },
    [{ label: "Design", detail: "at most 18 until the design holds up" }],
  ],
  [{ api: "ping()" }, [{ label: "Capped at", score: "59/100" }]],
])("the scores name each cap that applies to %j", (changes, caps) => {
  const rows = scoreRows(gradeChanged("distributed-cache", changes));
  expect(rows.filter(({ detail }) => detail !== "")).toMatchObject(caps);
});
