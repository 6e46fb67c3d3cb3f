import type { GradeReport } from "../../content/model/grade-report.ts";
import { forfeitBudgets } from "../../grading/grade/add-budgets.ts";
import { ideaHolds } from "../../grading/judge/idea.ts";
import { PROPERTY_POINTS } from "../../grading/judge/score.ts";
import type { ClassState, RosterLine } from "../class-state.ts";
import { distinctNames } from "../distinct-names.ts";
import type { ResultsFolder } from "../results-folder.ts";
import { afterLateRules, daysLate } from "./late-rules.ts";
import { matchRoster } from "./match-roster.ts";

export type Status = GradeReport["verdict"] | "missing" | "refused" | "error" | "pending";

/** One student's result for one kata. */
export interface Mark {
  readonly kata: string;
  readonly specHash: string;
  readonly status: Status;
  /** The idea and the budgets hold. With polish left, the status is still `failed`. */
  readonly solved: boolean;
  /** Undefined until there is a verdict: a teacher notices a blank cell, but not a zero. */
  readonly points: number | undefined;
  readonly pointsAfterLateRules: number | undefined;
  /** For platforms that need a number immediately. Includes the points of an inconclusive grade. */
  readonly pointsSoFar: number;
  readonly maximum: number;
  /** The file name that the student used. */
  readonly file: string | undefined;
  readonly notes: readonly string[];
  readonly report: GradeReport | undefined;
}

export interface StudentMarks {
  readonly student: string;
  /** The name, made safe for any file system. */
  readonly folder: string;
  readonly name: string | undefined;
  readonly id: string | undefined;
  readonly platform: RosterLine["platform"];
  readonly kept: RosterLine["kept"];
  readonly submitted: string | undefined;
  readonly daysLate: number | undefined;
  /** For the teacher only. */
  readonly notes: readonly string[];
  /** In the order of the katas. */
  readonly marks: readonly Mark[];
}

export const NOT_ON_ROSTER = "Not on the roster.";

type Student = ClassState["students"][number];
type Result = Pick<Mark, "status" | "points" | "file" | "report"> & { note?: string | undefined };

/** Joins submissions, roster and grades, and applies the late rules. */
export function gradebookOf(state: ClassState, results: ResultsFolder): StudentMarks[] {
  const { roster, due, latePenalty } = state.rules;
  const lines = matchRoster(state.students, roster ?? []);
  const present = new Set(lines.values());
  const [distinctStudent, distinctFolder] = [distinctNames(), distinctNames()];
  const rowOf = (student: Student, line: RosterLine | undefined): StudentMarks => {
    const submitted = line?.submitted ?? student.submitted;
    const days = daysLate(submitted, line?.due ?? due);
    const name = distinctStudent(student.student);
    const rosterNote = roster !== undefined && line === undefined ? NOT_ON_ROSTER : undefined;
    const source = student.platform === undefined && line?.id !== undefined ? line : student;
    return {
      student: name,
      folder: distinctFolder(folderName(name)),
      name: line?.name,
      id: source.id,
      platform: source.platform,
      kept: line?.kept ?? {},
      submitted,
      daysLate: days,
      notes: [student.note, rosterNote].filter((note) => note !== undefined),
      marks: state.katas.map(({ slug, specHash }) => {
        const { note, ...result } = resultOf(student.attempts[slug], state.hasBudgets, results);
        const { points, status, report } = result;
        return {
          kata: slug,
          specHash,
          ...result,
          // A pass that an earlier release stored has no `solved`.
          solved: state.hasBudgets && (status === "passed" || report?.solved === true),
          pointsAfterLateRules: points && afterLateRules(points, days, latePenalty),
          pointsSoFar: afterLateRules(report?.score.points ?? 0, days, latePenalty),
          maximum: state.hasBudgets ? 100 : PROPERTY_POINTS,
          notes: note === undefined ? [] : [note],
        };
      }),
    };
  };
  return [
    ...state.students.map((student) => rowOf(student, lines.get(student))),
    ...(roster ?? [])
      .filter((line) => !present.has(line))
      .map((line) => rowOf({ student: line.student, attempts: {} }, line)),
  ].sort((a, b) => a.student.localeCompare(b.student, "en", { numeric: true }));
}

/** Whether a regrade may still change the mark. */
export function isOpen({ points }: Mark): boolean {
  return points === undefined;
}

function resultOf(
  attempt: Student["attempts"][string] | undefined,
  hasBudgets: boolean,
  results: ResultsFolder,
): Result {
  const nothing = { points: 0, file: undefined, report: undefined };
  if (attempt === undefined)
    return { ...nothing, status: "missing", note: "Nothing was handed in." };
  if ("status" in attempt) return { ...nothing, ...attempt };
  const { key, file, note } = attempt;
  let outcome = results.readOutcome(key, "properties");
  if (hasBudgets && outcome !== undefined && "report" in outcome) {
    const { report } = outcome;
    outcome = ideaHolds(report)
      ? results.readOutcome(key, "full")
      : { report: forfeitBudgets(report) };
  }
  const pending = { points: undefined, file, report: undefined };
  if (outcome === undefined) return { ...pending, status: "pending", note: "Not graded yet." };
  if ("error" in outcome) return { ...pending, status: "error", note: outcome.error };
  const { report } = outcome;
  const points = report.verdict === "inconclusive" ? undefined : report.score.points;
  return { status: report.verdict, points, file, report, note };
}

function folderName(student: string): string {
  const short = Array.from(student).slice(0, 50).join("");
  const safe = short.replace(/[\p{Cc}/\\:*?"<>|]|^[.\s-]|[.\s]$/gu, "_");
  return /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(safe) ? `_${safe}` : safe;
}
