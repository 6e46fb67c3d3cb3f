import type { Mark, SheetFeedback, SheetGrade } from "../../../../../graders/class/index.ts";
import { withoutControls } from "../../../../../graders/model/index.ts";
import { resultText } from "../../../../ui/class/mark-words.ts";
import { MARKS } from "../../../../ui/text/marks.ts";
import { wrap } from "../../../../ui/text/wrap.ts";

/** What a student gets for one sheet as plain text, for a terminal or a platform. */
export function sheetText(mark: Mark, sheet: SheetGrade, columns: number): string {
  const { verdict, scores, sections } = sheet.feedback;
  const blocks = [
    [wrap(`${mark.kata}: ${resultText(mark, sheet)} ${verdict}`.trim(), columns)],
    scores.map(({ label, score, detail }) => wrap(`${label}: ${score} ${detail}`.trim(), columns)),
    ...sections.map((section) => sectionLines(section, columns)),
  ];
  return withoutControls(`${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`);
}

function sectionLines(
  { title, lines }: SheetFeedback["sections"][number],
  columns: number,
): string[] {
  return [
    title,
    ...lines.flatMap(({ mark, text, details }) => [
      wrap(text, columns, `  ${MARKS[mark]} `, "    "),
      ...details.map((detail) => wrap(detail, columns, "      ")),
    ]),
  ];
}
