import {
  type ClassState,
  type Item,
  type KataSummary,
  type Mark,
  type StudentMarks,
  summarize,
} from "../../../../../graders/class/index.ts";
import { plural, nameOf } from "../../../../../graders/model/index.ts";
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
  state: ClassState,
  students: readonly StudentMarks[],
  items: readonly Item[],
  warnings: readonly Warning[],
): string {
  const { katas, similar, freshSeed, rules, hasBudgets } = state;
  return renderPage("class/class.html.hbs", {
    mark: PAGE_MARK,
    css: TRACE_CSS + PAGE_CSS,
    size: `${students.length} ${plural(students.length, "student")}`,
    freshSeed,
    hasBudgets,
    noun: nounOf(state),
    hasKatas: katas.some(({ design }) => design === undefined),
    hasDesigns: katas.some(({ design }) => design !== undefined),
    hasLate: students.some(({ daysLate }) => daysLate),
    due: rules.due?.replace(":00.000Z", "Z"),
    latePenalty: rules.latePenalty,
    katas: katas.map((kata) => ({
      ...kata,
      ...summarize(students, kata.slug),
      polishNote: polishNote(summarize(students, kata.slug)),
      terms: kata.design && termsText(kata.design),
      ...hardestFirst(items.filter((item) => item.kata === kata.slug)),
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
        ticked: mark.points && mark.sheet?.parts.tickedAnswers,
        sheetLink: mark.sheet && `sheets/${encodeURIComponent(folder)}/${nameOf(mark.kata)}.md`,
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

/** What the heading of a column of katas and design tasks is. */
export function nounOf({ katas }: ClassState): string {
  return katas.some(({ design }) => design !== undefined) ? "task" : "kata";
}

/** A sheet has dozens of checks, so those that nobody failed are only counted. */
function hardestFirst(all: readonly Item[]): { items: Item[]; unbroken: number } {
  const items = all
    .filter(({ kind, failed }) => kind !== "check" || failed > 0)
    .toSorted(
      (a, b) =>
        (a.kind === "check" ? b.failed - a.failed : 0) || (b.percent ?? 0) - (a.percent ?? 0),
    );
  return { items, unbroken: all.length - items.length };
}

function termsText({
  version,
  edition,
  set,
  maximum,
}: NonNullable<ClassState["katas"][number]["design"]>): string {
  const pairs = Object.entries(set).map(([name, value]) => `${name}=${value}`);
  const terms = `Every sheet is out of ${maximum} points, and was graded by version ${version} of the task and edition ${edition} of the rules.`;
  return pairs.length === 0
    ? terms
    : `${terms} You changed these assumptions: ${pairs.join(", ")}.`;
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
