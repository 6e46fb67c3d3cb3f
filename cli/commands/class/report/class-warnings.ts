import type { ClassState } from "../../../../graders/class/class-state.ts";
import {
  type Mark,
  NOT_ON_ROSTER,
  type StudentMarks,
} from "../../../../graders/class/gradebook/gradebook.ts";

const MAX_NAMES = 3;

/** Warnings that the teacher should read before using the grades. */
export function classWarnings(
  { rules, similar, katas, hasBudgets }: ClassState,
  students: readonly StudentMarks[],
): string[] {
  const about = (what: string, test: (student: StudentMarks) => boolean, next = ""): string[] => {
    const names = students.filter(test).map(({ student }) => student);
    return names.length === 0 ? [] : [`${what}: ${abbreviateList(names)}.${next && ` ${next}`}`];
  };
  const withMark = (test: (mark: Mark) => boolean) => (student: StudentMarks) =>
    student.marks.some(test);
  const withStatus = (wanted: Mark["status"]): ReturnType<typeof withMark> =>
    withMark(({ status }) => status === wanted);
  const hasWork = withMark(({ file }) => file !== undefined);
  const error = students.flatMap(({ marks }) => marks).find(({ status }) => status === "error");
  const advisory = katas.filter(({ isAdvisory }) => isAdvisory && hasBudgets);
  return [
    about("Not graded yet", withStatus("pending"), "Finish kata class grade, in every shard."),
    about("Too noisy for a verdict", withStatus("inconclusive"), "Grade again on an idle machine."),
    about("The grader failed", withStatus("error"), error?.notes.join(" ")),
    about("Files that were refused", withStatus("refused"), "grades.csv says why."),
    about(
      "Files found by their exports, not their name",
      withMark(({ report, notes }) => report !== undefined && notes.length > 0),
    ),
    about("Not on the roster", ({ notes }) => notes.includes(NOT_ON_ROSTER)),
    about(
      "No time of submission, so no late rules",
      (it) => rules.due !== undefined && it.submitted === undefined && hasWork(it),
      'Add a column "submitted" to --roster.',
    ),
    about(
      "Late, at no cost",
      ({ daysLate = 0 }) => daysLate > 0 && rules.latePenalty === undefined,
      "Set one with --late-penalty.",
    ),
    ...(["moodle", "canvas"] as const).map((format) =>
      about(
        `Left out of ${format}.csv for lack of an ID`,
        ({ platform }) => rules.formats?.includes(format) === true && platform !== format,
        "Pass the platform's export as --roster.",
      ),
    ),
    similar.length === 0 ? [] : `Pairs of similar files: ${similar.length}. See similar.csv.`,
    advisory.map(({ slug }) => `${slug} is from a pack for students: its budgets are estimates.`),
  ].flat();
}

export function abbreviateList(names: readonly string[]): string {
  const more = names.length - MAX_NAMES;
  return names.slice(0, MAX_NAMES).join("; ") + (more > 0 ? ` and ${more} more` : "");
}
