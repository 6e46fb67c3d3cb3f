import { gradeWorksheet } from "../../../graders/worksheets/grade-worksheet.ts";
import { renderMarkdown } from "../../../graders/worksheets/render-markdown.ts";
import { loadSystem } from "../../../graders/designs/authoring/open/load-system.ts";
import { PASS_MARK_PERCENT } from "../../../graders/designs/review/points/pass-mark.ts";
import { parseWorksheet } from "../../../graders/designs/sheet/document/parse-worksheet.ts";
import type { System } from "../../../graders/designs/task/system.ts";
import { createVariant } from "../../../graders/designs/task/variant.ts";

export const THIS_BUILD = {
  loadSystem,
  createVariant,
  renderMarkdown,
  parseWorksheet,
  gradeWorksheet,
};

/** What it takes to grade a sheet, from this build or another. */
export type Grader = typeof THIS_BUILD;

export function answerOf(system: System, grader: Grader = THIS_BUILD): string {
  return grader.renderMarkdown({
    variant: grader.createVariant(system),
    audience: "answers",
    prefix: "decimal",
    hints: false,
    katas: [],
  });
}

/** Reads and grades a sheet. @throws Error if its design cannot be computed, which would be quicker */
export function gradeAnswer(system: System, text: string, grader: Grader = THIS_BUILD): void {
  const { design } = grader.gradeWorksheet(system, grader.parseWorksheet(text), {
    hints: false,
    threshold: PASS_MARK_PERCENT,
  });
  if (design?.isComputed !== true) throw new Error(JSON.stringify(design?.problems));
}
