import { expect, test } from "vitest";
import type { StudentMarks } from "../../../../graders/class/gradebook/gradebook.ts";
import {
  KATAS,
  MOODLE_ROSTER,
  sampleGradebook,
} from "../../../../graders/fixtures/sample-gradebook.ts";
import { canvasCsv } from "./canvas-csv.ts";
import { moodleCsv } from "./moodle-csv.ts";

function withPoints(students: StudentMarks[], ...points: (number | undefined)[]): StudentMarks[] {
  return students.map((student) => ({
    ...student,
    marks: student.marks.map((mark, index) => {
      return {
        ...mark,
        status: "failed",
        points: points[index],
        pointsAfterLateRules: points[index],
        pointsSoFar: points[index] ?? 0,
      };
    }),
  }));
}

test("Moodle's worksheet comes back scaled to its maximum", () => {
  const students = sampleGradebook(
    [{ student: "Ann Lee", id: "12", platform: "moodle" }],
    MOODLE_ROSTER,
  );
  expect(
    moodleCsv(withPoints(students, 100, 50))
      .split("\r\n")
      .slice(0, 2),
  ).toEqual([
    '"Identifier","Full name","Grade","Last modified (grade)","Feedback comments"',
    '"Participant 12","Ann Lee",15,,"one: 100 of 100 (failed); two: 50 of 100 (failed)"',
  ]);
  expect(moodleCsv(withPoints(students, 100, undefined))).not.toContain("Participant");
});

test("Canvas's gradebook is matched by ID, and comes back with a column for each kata", () => {
  const roster = `Student,ID,SIS User ID,SIS Login ID,Section,Quiz (5)
,,,,,Manual Posting
    Points Possible,,,,,10
"Lee, Ann",101,s1,alee,A,9
`;
  const students = sampleGradebook([{ student: "leeann", id: "101", platform: "canvas" }], roster);
  expect(canvasCsv(withPoints(students, 100, 52.5), KATAS).split("\r\n")).toEqual([
    '"Student","ID","SIS User ID","SIS Login ID","Section","one","two"',
    '"Points Possible",,,,,100,100',
    '"Lee, Ann","101","s1","alee","A",100,52.5',
    "",
  ]);
});
