import type { Mark, SheetFeedback, SheetGrade } from "../../../../../graders/class/index.ts";
import { withoutControls } from "../../../../../graders/model/index.ts";
import { PAGE_CSS } from "../../../../ui/page/page-css.ts";
import { renderPage } from "../../../../ui/page/render-page.ts";
import { TRACE_CSS } from "../../../../ui/page/trace-css.ts";
import { PAGE_MARK } from "../../../../ui/page/write-page.ts";
import { MARKS } from "../../../../ui/text/marks.ts";
import { wrap } from "../../../../ui/text/wrap.ts";

/** The page that a student gets for one sheet. Everything in it is escaped. */
export function sheetHtml(mark: Mark, sheet: SheetGrade, notes: readonly string[]): string {
  const { verdict, scores, sections } = sheet.feedback;
  return renderPage("class/sheet.html.hbs", {
    mark: PAGE_MARK,
    css: TRACE_CSS + PAGE_CSS,
    title: mark.kata,
    file: mark.file,
    result: resultText(mark, sheet),
    isPassed: sheet.status === "passed",
    verdict,
    notes,
    scores,
    ticks: ticksText(sheet),
    sections: sections.map(({ title, lines }) => ({
      title,
      lines: lines.map((line) => ({ ...line, sign: MARKS[line.mark] })),
    })),
  });
}

/** The same as plain text, for a terminal or a platform. */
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

function resultText({ maximum }: Mark, { status, points }: SheetGrade): string {
  if (status === "incomparable") return "This sheet has no grade yet.";
  return `${status === "passed" ? "Passed" : "Not passed"}, with ${points} of ${maximum} points.`;
}

function ticksText({ parts: { tickedAnswers } }: SheetGrade): string | undefined {
  if (tickedAnswers === 0) return undefined;
  return `Of the points for the design, ${tickedAnswers} are for the answers that you ticked.`;
}
