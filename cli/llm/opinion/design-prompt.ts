import { withoutControls } from "../../../graders/model/index.ts";
import { bulletList, paragraphs } from "../../mcp/tool.ts";
import { designDescription } from "../../workspace/designs/design-description.ts";
import { fenced } from "../../workspace/designs/fenced.ts";
import type { GradedDesign } from "../../workspace/designs/graded-design.ts";
import { requestTasks } from "../../workspace/designs/request-tasks.ts";

/**
 * The user's message to the model: one block of data, which has none of our answers.
 * @param ending the last section
 * @param labelOf what to put before a line of the design, by its number in the sheet
 */
export function designPrompt(
  design: GradedDesign,
  ending: string,
  labelOf?: (line: number) => string,
): string {
  const text = paragraphs(
    designDescription(design, labelOf).trim(),
    bulletList(
      "## What each request must do",
      requestTasks(design.system, design.worksheet, design.set),
    ),
    ending,
  );
  return fenced(withoutControls(text));
}
