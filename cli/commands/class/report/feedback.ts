import type { Mark, StudentMarks } from "../../../../graders/class/gradebook/gradebook.ts";
import { plural } from "../../../../graders/index.ts";
import { gradeHtml } from "../../../ui/report/grade-html.tsx";
import { renderPage } from "../../../ui/page/render-page.ts";
import { TRACE_CSS } from "../../../ui/page/trace-css.ts";
import { PAGE_MARK } from "../../../ui/page/write-page.ts";

/** The page that a student gets for one kata. It names no other student. */
export function feedbackHtml(student: StudentMarks, mark: Mark, cwd: string): string {
  const notes = [`Submitted by ${student.name ?? student.student}.`, ...notesFor(student, mark)];
  if (mark.report !== undefined) return gradeHtml(mark.report, cwd, notes);
  const { kata, status } = mark;
  const page = { mark: PAGE_MARK, css: TRACE_CSS, kata, status, notes: notes.slice(1) };
  return renderPage("class/no-grade.html.hbs", page);
}

/** Notes for the student that accompany the report. */
export function notesFor({ daysLate = 0 }: StudentMarks, mark: Mark): string[] {
  if (daysLate === 0 || mark.report === undefined) return [...mark.notes];
  const late = `It was ${daysLate} ${plural(daysLate, "day")} late`;
  const { points, pointsAfterLateRules: left } = mark;
  return [...mark.notes, left === points ? `${late}.` : `${late}, so ${left} points count.`];
}
