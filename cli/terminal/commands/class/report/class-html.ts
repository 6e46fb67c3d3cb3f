import {
  type ClassState,
  type Item,
  type KataSummary,
  type Mark,
  type StudentMarks,
  summarize,
} from "../../../../../graders/class/index.ts";
import { plural } from "../../../../../graders/model/index.ts";
import { PAGE_CSS } from "../../../../ui/page/page-css.ts";
import { renderPage } from "../../../../ui/page/render-page.ts";
import { TRACE_CSS } from "../../../../ui/page/trace-css.ts";
import { PAGE_MARK } from "../../../../ui/page/write-page.ts";
import { SEE_NOTES, type Warning } from "./warning.ts";

const MAX_PAIRS = 100;
/** A longer list of students starts folded. */
const MAX_UNFOLDED = 5;

/** The teacher's page. Everything in it is escaped. */
export function classHtml(
  { katas, similar, freshSeed, rules, hasBudgets }: ClassState,
  students: readonly StudentMarks[],
  items: readonly Item[],
  warnings: readonly Warning[],
): string {
  return renderPage("class/class.html.hbs", {
    mark: PAGE_MARK,
    css: TRACE_CSS + PAGE_CSS,
    size: `${students.length} ${plural(students.length, "student")}`,
    freshSeed,
    hasBudgets,
    hasLate: students.some(({ daysLate }) => daysLate),
    due: rules.due?.replace(":00.000Z", "Z"),
    latePenalty: rules.latePenalty,
    katas: katas.map((kata) => ({
      ...kata,
      ...summarize(students, kata.slug),
      polishNote: polishNote(summarize(students, kata.slug)),
      items: items
        .filter((item) => item.kata === kata.slug)
        .toSorted((a, b) => (b.percent ?? 0) - (a.percent ?? 0)),
    })),
    warnings: warnings.map((it) => ({
      ...it,
      next: it.next === SEE_NOTES ? undefined : it.next,
      isFolded: it.subjects.length > MAX_UNFOLDED,
    })),
    students: students.map(({ student, name, notes, folder, daysLate, marks }) => ({
      notes: notes.join(" "),
      student,
      name: name === student ? undefined : name,
      daysLate: daysLate || undefined,
      marks: marks.map((mark) => ({
        ...mark,
        text: mark.pointsAfterLateRules ?? "–",
        before: mark.points === mark.pointsAfterLateRules ? undefined : mark.points,
        word: wordFor(mark),
        kind:
          mark.solved || mark.status === "passed"
            ? "held"
            : mark.status === "failed"
              ? ""
              : "doubt",
        link: `feedback/${encodeURIComponent(folder)}/${mark.kata}.html`,
      })),
    })),
    similar: similar.slice(0, MAX_PAIRS),
    morePairs: Math.max(0, similar.length - MAX_PAIRS),
  });
}

/** Explains the `failed` column when some of it is only polish. */
export function polishNote({ kata, solved, passed, failed }: KataSummary): string | undefined {
  if (solved <= passed) return undefined;
  return `${kata}: ${solved - passed} of the ${failed} that failed solved it, with only polish left.`;
}

function wordFor({ solved, status, report }: Mark): string {
  if (solved && status === "failed") return "solved";
  return report?.reason?.replace("rejected", "failed") ?? status;
}
