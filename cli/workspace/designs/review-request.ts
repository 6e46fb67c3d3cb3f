import { fillTemplate, type System } from "../../../graders/designs/index.ts";
import { withoutControls } from "../../../graders/model/index.ts";
import type { Session } from "../../../graders/rounds/index.ts";
import { designDescription } from "./design-description.ts";
import { gradedDesign } from "./graded-design.ts";

/**
 * A text to paste into any assistant, which asks it to judge the reasoning. It has none of our answers.
 * @param session the round in which the sheet was drawn, if any
 */
export function reviewRequest(definition: System, sheet: string, session?: Session): string {
  const design = gradedDesign(definition, sheet, session);
  const text = fillTemplate("reviewer.md.hbs", {
    title: design.system.title,
    aim: session?.setup.level ?? "",
    description: designDescription(design),
    rubric: design.system.rubric.map(({ label, anchors }) => ({
      label,
      scale: anchors.map((anchor, at) => `(${at + 1}) ${anchor}`).join(" "),
    })),
  });
  return withoutControls(text);
}
