import { gradeWorksheet } from "../../../graders/worksheets/grade-worksheet.ts";
import { renderMarkdown } from "../../../graders/worksheets/render-markdown.ts";
import { PASS_MARK_PERCENT } from "../../../graders/designs/judge/points/pass-mark.ts";
import { parseWorksheet } from "../../../graders/designs/syntax/document/parse-worksheet.ts";
import type { System } from "../../../graders/designs/problem/system.ts";
import { createVariant } from "../../../graders/designs/problem/variant.ts";

export function answerOf(system: System): string {
  return renderMarkdown({
    variant: createVariant(system),
    audience: "answers",
    prefix: "decimal",
    hints: false,
    katas: [],
  });
}

export function gradedDesignOf(
  system: System,
  text: string,
): ReturnType<typeof gradeWorksheet>["design"] {
  return gradeWorksheet(system, parseWorksheet(text), { threshold: PASS_MARK_PERCENT }).design;
}

/**
 * Parses and grades a worksheet.
 * @throws Error if its design cannot be computed, because such a grade would be misleadingly fast
 */
export function gradeAnswer(system: System, text: string): void {
  const design = gradedDesignOf(system, text);
  if (design?.isComputed !== true) throw new Error(JSON.stringify(design?.problems));
}
