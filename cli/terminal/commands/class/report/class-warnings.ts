import {
  type ClassState,
  earlierRuns,
  LATE_IN_CANVAS,
  type Mark,
  type StudentMarks,
} from "../../../../../graders/class/index.ts";
import {
  SEE_NOTES,
  type Subject,
  type Warning,
  warnAbout,
  warnThat,
} from "../../../../ui/class/warning.ts";
import { planUpload, type UploadCell } from "../platforms/plan-upload.ts";
import { versionName } from "../version-name.ts";
import { uploadWarnings } from "./upload-warnings.ts";

type Students = readonly StudentMarks[];

/** Everything that the teacher should read before using the grades, the most urgent first. */
export function classWarnings(state: ClassState, students: Students): Warning[] {
  const { rules, similar, katas, hasBudgets, notes = [], ignored = [] } = state;
  const marked = (test: (mark: Mark) => boolean): Subject[] => whoseMark(students, test);
  const withStatus = (wanted: Mark["status"]): Subject[] => marked((it) => it.status === wanted);
  const withRemark = (wanted: Mark["remarks"][number]): Subject[] =>
    marked((it) => it.remarks.includes(wanted));
  const error = students.flatMap(({ marks }) => marks).find(({ status }) => status === "error");
  const advisory = katas.filter(({ isAdvisory }) => isAdvisory && hasBudgets);
  const gradebooks = (["moodle", "canvas"] as const).filter((it) => rules.formats?.includes(it));
  const spared = new Set(
    gradebooks
      .flatMap((format) => planUpload(format, rules, students))
      .filter(({ cells }) => isSparedZero(cells))
      .map(({ student }) => student.student),
  );
  const zeros = withStatus("missing").filter(({ name }) => !spared.has(name));
  const zeroCount = new Set(zeros.map(({ name }) => name)).size;
  return [
    [...notes, ...(rules.rosterNotes ?? [])].map(warnThat),
    warnAbout("Not graded yet", withStatus("pending"), "Finish kata class grade, in every shard."),
    warnAbout(
      "Too noisy for a verdict",
      withStatus("inconclusive"),
      "Grade again on an idle machine.",
    ),
    warnAbout("The grader failed", withStatus("error"), error?.notes.join(" ")),
    warnAbout(
      "Worksheets that cannot be graded like the others, and have no points yet",
      withStatus("incomparable"),
      "Ask for a worksheet for today's problem, or grade them yourself.",
    ),
    versionWarnings(state),
    warnAbout(
      "Worksheets that keep their grades from before an upgrade of kata",
      keptGrades(students),
      "To apply the new grades, run kata class grade with --regrade.",
    ),
    warnAbout(
      "Not on the roster",
      who(students, ({ source }) => source === "unmatched"),
      "Check the spelling, and that no two people have the name.",
    ),
    warnAbout(
      "Their files have another name, probably a group's",
      who(students, ({ source }) => source === "other-name"),
      'To give each member the grade, add a column "group" to the roster.',
    ),
    warnAbout(
      "Ignored, because they belong to no student",
      ignored.map((name) => ({ name })),
    ),
    warnAbout("Files that were refused", withStatus("refused"), SEE_NOTES),
    warnAbout(`${zeroCount} ${zeroCount === 1 ? "gets" : "get"} 0 for lack of a file`, zeros),
    warnAbout("Files that could not be run, and get 0", withStatus("ungradable")),
    warnAbout(
      "Attempts that changed built-ins",
      marked((it) => it.report?.reason === "tampered"),
    ),
    warnAbout("A second attempt was not graded", withRemark("second-copy"), SEE_NOTES),
    warnAbout(
      "Worksheets with another version or assumptions, graded by yours instead",
      withRemark("other-terms"),
      "If you handed out other assumptions, give them with --set.",
    ),
    warnAbout("Worksheets that were taken from a mock interview", withRemark("from-round")),
    warnAbout(
      "Worksheets with disputes of their own",
      withRemark("claims"),
      "To accept one, write an override and pass --rulings.",
    ),
    warnAbout("Worksheets that your overrides apply to", withRemark("ruled")),
    warnAbout(
      "Worksheets that are the model answer, or much like it",
      copiesOfOurs(state),
      "Their points are unchanged.",
    ),
    warnAbout("Files found by their exports, not their name", withRemark("found-by-exports")),
    warnAbout("Imports found under another spelling", withRemark("loose-import")),
    warnAbout(
      "Graded, but only a draft in Moodle",
      who(students, (it) => hasWork(it) && it.kept["status"]?.startsWith("Draft") === true),
    ),
    lateWarnings(state, students),
    gradebooks.flatMap((format) => uploadWarnings(format, rules, students)),
    similar.length === 0
      ? []
      : warnThat(`Pairs of similar files: ${similar.length}. See similar.csv.`),
    advisory.map(({ slug }) =>
      warnThat(`${slug} is from a pack for students: its budgets are estimates.`),
    ),
  ].flat();
}

/** Warns if the class has used two versions of kata, since late work then faces other rules than the rest. */
function versionWarnings(state: ClassState): Warning[] {
  for (const task of state.katas) {
    const version = task.design?.kataVersion;
    const other = earlierRuns(state, task).find(({ design }) => design?.kataVersion !== version);
    if (other === undefined) continue;
    const [first, now] = [versionName(other.design?.kataVersion), versionName(version)];
    return [
      warnThat(
        `This class began with ${first}, and this run used ${now}, whose rules may differ. ` +
          "Unchanged worksheets keep their marks, but new and edited ones got today's rules. " +
          "To treat all students alike, grade with the version that the class began with, or add --regrade.",
      ),
    ];
  }
  return [];
}

/** Lists each worksheet whose grade `--regrade` would change, and how. */
export function keptGrades(students: Students): Subject[] {
  const subjects: Subject[] = [];
  for (const { student, marks } of students)
    for (const mark of marks) {
      if (mark.afterRegrade === undefined) continue;
      const detail = `${mark.kata}: ${gradeText(mark)} would become ${gradeText(mark.afterRegrade)}`;
      subjects.push({ name: student, detail });
    }
  return subjects;
}

function gradeText({ status, points }: Pick<Mark, "status" | "points">): string {
  return points === undefined ? status : `${points} (${status})`;
}

function copiesOfOurs({ katas, similar }: ClassState): Subject[] {
  return similar
    .filter(
      ({ kata, isPublished }) =>
        isPublished && katas.some(({ slug, design }) => slug === kata && design),
    )
    .map(({ kata, student, other, kind }) => ({
      name: student,
      detail: `${kata}: ${other} (${kind})`,
    }));
}

function lateWarnings({ rules }: ClassState, students: Students): Warning[] {
  const hasDeadline = rules.due !== undefined || rules.roster?.some(({ due }) => due) === true;
  const working = students.filter(hasWork);
  const untimed = working.filter(({ submitted }) => submitted === undefined);
  const marked = warnAbout(
    "Late according to Canvas, with nothing deducted here",
    who(working, (it) => it.daysLate === undefined && it.notes.includes(LATE_IN_CANVAS)),
  );
  if (!hasDeadline) return marked;
  return [
    ...marked,
    ...(rules.timeNotes ?? []).map(warnThat),
    ...warnAbout(
      "No time of submission, so no late rules",
      who(untimed, () => true),
      'Add a column "submitted" to --roster.',
    ),
    ...warnAbout(
      "No deadline, so no late rules",
      who(working, (it) => it.submitted !== undefined && it.daysLate === undefined),
      "Set one with --due.",
    ),
    ...warnAbout(
      "Late, at no cost",
      who(working, ({ daysLate = 0 }) => daysLate > 0 && rules.latePenalty === undefined),
      "Set one with --late-penalty.",
    ),
  ];
}

/** Whether the upload withholds all of a student's zeros for missing files. Those students get a separate warning. */
function isSparedZero(cells: readonly UploadCell[]): boolean {
  const zeros = cells.filter(({ isMissing }) => isMissing);
  return zeros.length > 0 && zeros.every(({ withheld }) => withheld !== undefined);
}

function hasWork({ marks }: StudentMarks): boolean {
  return marks.some(({ file }) => file !== undefined);
}

function who(students: Students, test: (student: StudentMarks) => boolean): Subject[] {
  return students.filter(test).map(({ student }) => ({ name: student }));
}

function whoseMark(students: Students, test: (mark: Mark) => boolean): Subject[] {
  return students.flatMap(({ student, marks }) =>
    marks.filter(test).map(({ kata, notes, report }) => {
      const parts = [
        marks.length > 1 ? kata : "",
        [...notes, report?.detail ?? ""].join(" ").trim(),
      ];
      return { name: student, detail: parts.filter(Boolean).join(": ") };
    }),
  );
}
