import type { Mark, StudentMarks } from "../../../../graders/class/index.ts";
import { plural } from "../../../../graders/model/index.ts";
import { gradeHtml } from "../../../ui/report/grade-html.tsx";
import { staticPage } from "../../../ui/page/static-page.tsx";

/** The page that a student gets for one kata. It names no other student. */
export function feedbackHtml(student: StudentMarks, mark: Mark, cwd: string): string {
  const notes = [`Submitted by ${student.name ?? student.student}.`, ...notesFor(student, mark)];
  if (mark.report !== undefined) return gradeHtml(mark.report, cwd, notes);
  const title = `${mark.kata}: ${mark.status}`;
  return staticPage(
    title,
    <>
      <h1>{title}</h1>
      {notes.slice(1).map((note) => (
        <p key={note}>{note}</p>
      ))}
    </>,
  );
}

/** Notes for the student that accompany the report. */
export function notesFor({ daysLate = 0 }: StudentMarks, mark: Mark): string[] {
  if (daysLate === 0 || mark.report === undefined) return [...mark.notes];
  const late = `It was ${daysLate} ${plural(daysLate, "day")} late`;
  const { points, pointsAfterLateRules: left } = mark;
  return [...mark.notes, left === points ? `${late}.` : `${late}, so ${left} points count.`];
}
