import { isOpen, type StudentMarks } from "../../../../graders/class/gradebook/gradebook.ts";
import { csvText } from "../../../ui/page/csv-text.ts";
import { totalPoints } from "./total-points.ts";

const HEAD = ["Identifier", "Full name", "Grade", "Last modified (grade)", "Feedback comments"];
const DEFAULT_MAXIMUM = 100;

/** An assignment's offline grading worksheet: one grade, scaled to the assignment's maximum. */
export function moodleCsv(students: readonly StudentMarks[]): string {
  const rows = students
    .filter(({ marks }) => !marks.some(isOpen))
    .map(({ id, name, student, kept, marks }) => {
      const { points, maximum } = totalPoints(marks);
      const scale = Number(kept["maximum grade"]?.replace(",", ".")) || DEFAULT_MAXIMUM;
      // Moodle renders this as HTML, so it must not contain any text from the student.
      const comment = marks
        .map((it) => `${it.kata}: ${it.pointsAfterLateRules} of ${it.maximum} (${it.status})`)
        .join("; ");
      return [
        `Participant ${id}`,
        name ?? student,
        Math.round((100 * scale * points) / maximum) / 100,
        kept["last modified (grade)"]?.replace(/^-$/, ""),
        comment,
      ];
    });
  return csvText([HEAD, ...rows]);
}
