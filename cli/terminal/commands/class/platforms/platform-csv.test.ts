import { parse } from "csv-parse/sync";
import { describe, expect, test } from "vitest";
import {
  MOODLE_ROSTER,
  sampleClass,
  type SampleStudent,
} from "../../../../../graders/fixtures/sample-gradebook.ts";
import { warningText } from "../../../../ui/class/warning.ts";
import { classWarnings } from "../report/class-warnings.ts";
import type { Gradebook } from "./plan-upload.ts";
import { platformFiles } from "./platform-files.ts";

type Work = [name: string, id: string | undefined, ...got: NonNullable<SampleStudent["got"]>];

function upload(format: Gradebook, work: readonly (Work | SampleStudent)[], roster?: string) {
  const submissions = work.map((it): SampleStudent => {
    if (!Array.isArray(it)) return it;
    const [student, id, ...got] = it;
    return { student, id, platform: format, got };
  });
  const rules = { formats: [format], due: "2026-12-18T23:59", latePenalty: 10 };
  const { state, students } = sampleClass(submissions, roster, rules);
  const text = platformFiles(state, students, ".")[0]?.[1] ?? "";
  const rows: string[][] = parse(text, { from: format === "moodle" ? 2 : 3 });
  return {
    lines: text.split("\r\n"),
    grades: rows.map((row) =>
      (format === "moodle" ? [row[0], row[2]] : [row[1], ...row.slice(5)]).join(),
    ),
    warnings: classWarnings(state, students).map(warningText).join("\n"),
  };
}

describe("Moodle", () => {
  const worksheet = (column: string, ...rows: string[]): string =>
    `Identifier,Full name,${column},Grade,Maximum grade\n${rows.map((row) => `Participant ${row},,20.00`).join("\n")}`;
  const TEAMS: Work[] = [
    ["Team A", "13", 100],
    ["R D", "11", 20],
  ];

  test("the worksheet comes back scaled to its maximum", () => {
    expect(upload("moodle", [["Ann Lee", "12", 100, 50]], MOODLE_ROSTER).lines.slice(0, 2)).toEqual(
      [
        '"Identifier","Full name","Grade","Last modified (grade)","Feedback comments"',
        '"Participant 12","Ann Lee",15,,"one: 100 of 100 (failed); two: 50 of 100 (failed)"',
      ],
    );
  });

  test.each(["pending", "refused"] as const)("%s work is left out", (status) => {
    const { grades } = upload("moodle", [["Ann Lee", "12", 100, status]], MOODLE_ROSTER);
    expect(grades).toEqual(["Participant 11,0"]);
  });

  test("each member gets the group's grade, whatever the group's ID", () => {
    const members = ["11,Ann,Team A", "12,Bob,Team A", "13,Cy,R_D", "14,Di,Default group"];
    const work: Work[] = [...TEAMS, ["Default group", undefined, 50]];
    expect(upload("moodle", work, worksheet("Group", ...members, "15,Ed,Team C")).grades).toEqual(
      ["11,20", "12,20", "13,4", "14,10", "15,0"].map((it) => `Participant ${it}`),
    );
  });

  test.each([
    ["no worksheet", undefined],
    ["a worksheet without groups", worksheet("Status", "11,Ann Lee,", "13,Cy Ma,")],
    ["a worksheet with other groups", worksheet("Group", "11,Ann Lee,X", "13,Cy Fox,Y")],
  ])("with %s, a group's grade goes to nobody", (_, roster) => {
    const { grades, warnings } = upload("moodle", TEAMS, roster);
    expect(grades).toEqual([]);
    expect(warnings).toMatch(/Left out of moodle.csv.*: R D; Team A/);
  });

  test("older downloads have a folder for each member, and blind ones have no names", () => {
    const roster = worksheet("Group", "11,Ann Lee,Team A");
    expect(upload("moodle", [["Team A-Ann Lee", "11", 50]], roster).grades).toEqual([
      "Participant 11,10",
    ]);
    const blind = "Identifier,Grade,Maximum grade\nParticipant 1,,10\nParticipant 2,,10";
    const work: Work[] = [
      ["Participant", "2", 50],
      ["Participant (2)", "1", 100],
    ];
    expect(upload("moodle", work, blind).grades).toEqual(["Participant 2,5", "Participant 1,10"]);
  });

  test("an extension is the deadline", () => {
    const at = (day: number) => `Monday, ${day} December 2026, 11:00 PM`;
    const rows = [21, 20, 10].map(
      (day, id) => `${id},Ann,"Submitted - Extension granted until: ${at(day)}","${at(21)}"`,
    );
    const roster = worksheet("Status,Last modified (submission)", ...rows);
    const work = ["0", "1", "2"].map((id): Work => ["Ann", id, 100]);
    expect(upload("moodle", work, roster).grades).toEqual(
      ["0,20", "1,18", "2,14"].map((it) => `Participant ${it}`),
    );
  });

  test("no zero replaces a grade, or stands for work that the download lacks", () => {
    const roster = `Identifier,Full name,Status,Grade,Maximum grade
Participant 1,Ann,Submitted for grading,5.00,20\nParticipant 2,Bob,No submission,18.00,20
Participant 3,Cy,Submitted for grading,,20\nParticipant 4,Di,No submission,,20`;
    const { grades, warnings } = upload("moodle", [["Ann", "1", 100]], roster);
    expect(grades).toEqual(["Participant 1,20", "Participant 4,0"]);
    expect(warnings).toMatch(
      /1 gets 0 for lack of a file: Di.*have a grade: Bob.*download: Cy.*replaces the grade of: Ann/s,
    );
  });

  test("a scale gets no number, and an unknown maximum is named", () => {
    const roster = 'Identifier,Full name,Grade,Scale\nParticipant 1,Ann,,"Fail\nPass"';
    const work: Work[] = [["Ann", "1", 100]];
    expect(upload("moodle", work, roster)).toMatchObject({
      grades: ["Participant 1,"],
      warnings: expect.stringContaining("graded on a scale"),
    });
    expect(upload("moodle", work)).toMatchObject({
      grades: ["Participant 1,100"],
      warnings: expect.stringContaining("out of 100 and was not done in groups"),
    });
  });
});

describe("Canvas", () => {
  const gradebook = (column: string, ...cells: string[]): string =>
    [
      `Student,ID,SIS User ID,SIS Login ID,Section,${column}`,
      ",,,,,Manual Posting\n    Points Possible,,,,,10.00",
      ...['"Lee, Ann",101', '"Ray, Bob",102', '"Fox, Cy",103', '"Poe, Di",2']
        .slice(0, cells.length)
        .map((student, at) => `${student},s${at},l${at},A,${cells[at]}`),
    ].join("\n");

  test("a kata without a column becomes a new assignment", () => {
    const { lines, warnings } = upload(
      "canvas",
      [["leeann", "101", 100, 52.5]],
      gradebook("Quiz one (5)", "9"),
    );
    expect(lines).toEqual([
      '"Student","ID","SIS User ID","SIS Login ID","Section","one","two"',
      '"Points Possible",,,,,100,100',
      '"Lee, Ann","101","s0","l0","A",100,52.5',
      "",
    ]);
    expect(warnings).toContain("one out of 100 points. An existing assignment must be worth");
  });

  test("an existing one keeps its heading, its points, its excused and its graded students", () => {
    const roster = gradebook("One (501)", "", "EX", "6.30", "");
    const { lines, grades } = upload(
      "canvas",
      [
        ["leeann", "101", 55],
        ["raybob", "102", 90],
      ],
      roster,
    );
    expect(lines[0]).toContain('"One (501)"');
    expect(grades).toEqual(["101,5.5", "2,0"]);
  });

  test("a withheld cell repeats the export's, as a blank would erase it", () => {
    const roster = gradebook("one (501)", "EX", "7.00");
    const work: Work[] = [
      ["leeann", "101", 50, 60],
      ["raybob", "102", "pending", 60],
    ];
    expect(upload("canvas", work, roster).grades).toEqual(["101,EX,60", "102,7.00,60"]);
    expect(upload("canvas", work).grades).toEqual(["101,50,60"]);
  });

  test("a group's members get no zero, and get its grade once the roster names them", () => {
    const team: SampleStudent = {
      student: "team_2",
      id: "103",
      possibleIds: ["2", "103"],
      platform: "canvas",
      got: [80],
    };
    const { grades, warnings } = upload("canvas", [team], gradebook("one (5)", "", "", "", ""));
    expect(grades).toEqual(["103,8"]);
    expect(warnings).toMatch(/add a column "group".*other work may be theirs: Lee, Ann/s);
    const roster = gradebook("one (5),Group", ",Team_1", ",Team_2", ",Team_2", ",");
    expect(upload("canvas", [team], roster).grades).toEqual(["103,8", "101,0", "2,0", "102,8"]);
    expect(upload("canvas", [team]).grades).toEqual([]);
  });

  test("anonymous work gives nobody a zero", () => {
    const work = [{ student: "anon_a1B2c", got: [100] }];
    expect(upload("canvas", work, gradebook("one (5)", "", "")).grades).toEqual([]);
  });
});
