import type { GradeReport } from "../../model/grade-report.ts";
import { forfeitBudgets } from "../../katas/grading/grade/add-budgets.ts";
import { mainRulesHold } from "../../katas/grading/judge/main-rules.ts";
import { PROPERTY_POINTS } from "../../katas/grading/judge/score.ts";
import type { ClassState, ClassTask, Remark, RosterLine } from "../class-state.ts";
import { distinctNames } from "../distinct-names.ts";
import type { ResultsFolder, GradingOutcome } from "../results-folder.ts";
import { hasNameOf, type Match, matchRoster } from "../roster/match-roster.ts";
import { keptGrade } from "../sheets/earlier-grades.ts";
import type { SheetGrade } from "../sheets/sheet-grade.ts";
import { afterLateRules, daysLate, extendedDeadline } from "./late-rules.ts";

export type Status =
  | GradeReport["verdict"]
  | "missing"
  | "refused"
  | "error"
  | "pending"
  | "incomparable";

/** One student's result for one coding kata or design problem. */
export interface Mark {
  readonly kata: string;
  readonly kind: "kata" | "design";
  readonly specHash: string;
  /** Designs only: the version of kata that gave the mark. Unknown for kata 0.8.0 and earlier. */
  readonly kataVersion?: string | undefined;
  readonly status: Status;
  /** True if the main rules and the budgets pass. `status` is still `failed` if a minor rule fails. */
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
  readonly remarks: readonly (Remark | SheetGrade["remarks"][number])[];
  /** The grade of an attempt at a kata. */
  readonly report: GradeReport | undefined;
  /** The grade of a worksheet. */
  readonly sheet: SheetGrade | undefined;
  /**
   * The result that `--regrade` would give. Set only if the worksheet keeps a different grade from before an
   * upgrade.
   */
  readonly afterRegrade?: Pick<Mark, "status" | "points">;
}

/** How a row's submission was matched to its student. */
export type Source =
  | "own"
  /** The roster puts the student in the group that submitted it. */
  | "group"
  /** The ID matches the student but the name does not. It is probably a group that is missing from the roster. */
  | "other-name"
  /** There is a roster, but no line of it fits. */
  | "unmatched"
  /** There is no roster, and the file name contains two possible IDs. */
  | "unclear-id"
  /** The student is on the roster but submitted nothing. */
  | "none";

export interface StudentMarks {
  readonly student: string;
  /** The name, made safe for any file system. */
  readonly folder: string;
  readonly name: string | undefined;
  readonly id: string | undefined;
  readonly platform: RosterLine["platform"];
  readonly source: Source;
  readonly kept: RosterLine["kept"];
  readonly submitted: string | undefined;
  readonly daysLate: number | undefined;
  /** For the teacher only. */
  readonly notes: readonly string[];
  /** In the order of the katas. */
  readonly marks: readonly Mark[];
}

const NOT_ON_ROSTER = "Not on the roster.";

type Student = ClassState["students"][number];
type Result = Pick<
  Mark,
  "status" | "points" | "file" | "report" | "afterRegrade" | "kataVersion"
> & {
  specHash?: string;
  sheet?: SheetGrade;
  note?: string | undefined;
  remarks?: Remark[] | undefined;
};

/** Whose work a row of the gradebook shows, and for which line of the roster. */
interface Pairing {
  readonly student: Student;
  readonly line: RosterLine | undefined;
  readonly source: Source;
}

/** Joins submissions, roster and grades, and applies the late rules. */
export function gradebookOf(state: ClassState, results: ResultsFolder): StudentMarks[] {
  const { due, timeZone } = state.rules;
  const [distinctStudent, distinctFolder] = [distinctNames(), distinctNames()];
  const rows = pairWithRoster(state).map((pairing): StudentMarks => {
    const { student, line, source } = pairing;
    const submitted = line?.submitted ?? student.submitted;
    const deadline = extendedDeadline(line?.due ?? due, line?.extension ?? student.extension);
    const days = daysLate(submitted, deadline, timeZone);
    const name = distinctStudent(line && isShared(source) ? line.student : student.student);
    const isLineId = source === "group" || line?.platform || (!student.platform && line?.id);
    const { id, platform } = line && isLineId ? line : student;
    return {
      student: name,
      folder: distinctFolder(folderName(name)),
      name: line?.name,
      id,
      platform,
      source,
      kept: line?.kept ?? {},
      submitted,
      daysLate: days,
      notes: teacherNotes(pairing),
      marks: state.katas.map((task) =>
        markOf(resultOf(student.attempts[task.slug], task, state, results), task, state, days),
      ),
    };
  });
  return rows.sort((a, b) => a.student.localeCompare(b.student, "en", { numeric: true }));
}

/** Each submission with each of its lines of the roster, and then the lines without a submission. */
function pairWithRoster({ students, rules: { roster } }: ClassState): Pairing[] {
  const matches = matchRoster(students, roster ?? []);
  const handedIn = students.flatMap((student): Pairing[] => {
    const match = matches.get(student);
    if (match !== undefined)
      return match.lines.map((line) => ({
        student,
        line,
        source: matchSource(student, line, match),
      }));
    const alone = student.possibleIds === undefined ? "own" : "unclear-id";
    return [{ student, line: undefined, source: roster === undefined ? alone : "unmatched" }];
  });
  const present = new Set(handedIn.map(({ line }) => line));
  const absent = (roster ?? [])
    .filter((line) => !present.has(line))
    .map((line): Pairing => ({
      student: { student: line.student, attempts: {} },
      line,
      source: "none",
    }));
  return [...handedIn, ...absent];
}

function matchSource(student: Student, line: RosterLine, { isGroup }: Match): Source {
  if (isGroup) return "group";
  const isOwn = student.platform !== "canvas" || !line.platform || hasNameOf(student, line);
  return isOwn ? "own" : "other-name";
}

/** Whether the work was handed in under another name than the student's. */
function isShared(source: Source): boolean {
  return source === "group" || source === "other-name";
}

function teacherNotes({ student, line, source }: Pairing): string[] {
  return [
    student.note,
    isShared(source) ? `Handed in as ${student.student}.` : undefined,
    source === "unmatched" ? NOT_ON_ROSTER : undefined,
    Object.values(line?.kept ?? {}).some(isExcused) ? "Excused in Canvas." : undefined,
  ].filter((note) => note !== undefined);
}

function markOf(
  { note, remarks = [], sheet, ...result }: Result,
  { slug, specHash, design }: ClassTask,
  { hasBudgets, rules: { latePenalty } }: ClassState,
  lateDays: number | undefined,
): Mark {
  const kind = design === undefined ? "kata" : "design";
  const { points, status, report } = result;
  return {
    kata: slug,
    kind,
    specHash,
    kataVersion: design?.kataVersion,
    ...result,
    // A passing report stored by an earlier release has no `solved`.
    solved: (hasBudgets || kind === "design") && (status === "passed" || report?.solved === true),
    pointsAfterLateRules: points && afterLateRules(points, lateDays, latePenalty),
    pointsSoFar: afterLateRules(report?.score.points ?? points ?? 0, lateDays, latePenalty),
    maximum: design?.maximum ?? (hasBudgets ? 100 : PROPERTY_POINTS),
    notes: [note ?? [], sheet?.notes ?? []].flat(),
    remarks: [...remarks, ...(sheet?.remarks ?? [])],
    sheet,
  };
}

/** Whether a cell of Canvas's gradebook excuses the student. */
export function isExcused(cell: string): boolean {
  return /^(?:EX|excused)$/i.test(cell);
}

/** Whether a regrade may still change the mark. */
export function isOpen({ points }: Mark): boolean {
  return points === undefined;
}

function resultOf(
  attempt: Student["attempts"][string] | undefined,
  task: ClassTask,
  state: ClassState,
  results: ResultsFolder,
): Result {
  const nothing = { points: 0, file: undefined, report: undefined };
  if (attempt === undefined)
    return { ...nothing, status: "missing", note: "Nothing was handed in." };
  if ("status" in attempt) return { ...nothing, ...attempt };
  const { key, file, note } = attempt;
  // Earlier releases had one kind of note.
  const remarks = attempt.remarks ?? (note === undefined ? [] : ["found-by-exports" as const]);
  const outcome = task.design
    ? results.readSheetOutcome(key)
    : outcomeOfKata(key, state.hasBudgets, results);
  const pending = { points: undefined, file, report: undefined };
  if (outcome === undefined) return { ...pending, status: "pending", note: "Not graded yet." };
  if ("error" in outcome) return { ...pending, status: "error", note: outcome.error };
  if ("sheet" in outcome) {
    const { sheet } = outcome;
    const current = {
      status: sheet.status,
      points: sheet.status === "incomparable" ? undefined : sheet.points,
    };
    const result = { ...current, file, report: undefined, sheet, note, remarks };
    const kept = keptGrade(state, task, sheet, results);
    if (kept === undefined) return result;
    const { status, points } = kept.sheet;
    const isSame = status === current.status && points === current.points;
    return isSame ? result : { ...result, ...kept, status, points, afterRegrade: current };
  }
  const { report } = outcome;
  const points = report.verdict === "inconclusive" ? undefined : report.score.points;
  const unwritten = (report.unwrittenLevels ?? []).map(
    ({ level }) => `Level ${level} is not implemented, so it earned no points.`,
  );
  // A class must implement every level, so an attempt with an unwritten level does not pass.
  const status = unwritten.length > 0 && report.verdict === "passed" ? "failed" : report.verdict;
  const notes = [note ?? [], unwritten].flat().join(" ");
  return { status, points, file, report, note: notes || undefined, remarks };
}

function outcomeOfKata(
  key: string,
  hasBudgets: boolean,
  results: ResultsFolder,
): GradingOutcome | undefined {
  const outcome = results.readOutcome(key, "properties");
  if (!hasBudgets || outcome === undefined || !("report" in outcome)) return outcome;
  const { report } = outcome;
  return mainRulesHold(report)
    ? results.readOutcome(key, "full")
    : { report: forfeitBudgets(report) };
}

function folderName(student: string): string {
  const short = Array.from(student).slice(0, 50).join("");
  const safe = short.replace(/[\p{Cc}/\\:*?"<>|]|^[.\s-]|[.\s]$/gu, "_");
  return /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(safe) ? `_${safe}` : safe;
}
