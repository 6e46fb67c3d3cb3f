import type { OpenQuestion } from "../../../../graders/designs/graph/open-question.ts";
import { gistOf } from "../text/edit-message.ts";
import type { Diagram, Step } from "../../../../graders/designs/edit/read-board.ts";

export function questionsIn(
  questions: readonly OpenQuestion[],
  { line, endLine }: Diagram,
): OpenQuestion[] {
  return questions.filter(({ lines }) => lines.some((it) => it >= line && it < endLine));
}

/** A question about a block's label or a note goes to the step below it. */
export function questionsAt(
  questions: readonly OpenQuestion[],
  diagram: Diagram,
  step: Step,
): OpenQuestion[] {
  const { line, endLine, steps } = diagram;
  const isOwn = (at: number): boolean =>
    at >= line && at < endLine && (steps.find((it) => it.line >= at) ?? steps.at(-1)) === step;
  return questions.filter(({ lines }) => lines.some(isOwn));
}

/** Without what the step itself shows. In a transaction, it still names its part. */
export function askAtStep({ ask }: OpenQuestion, { from, to, text }: Step): string {
  const arrow = [`${from} → ${to}`, `In ${to}`].find((it) => ask.startsWith(it));
  if (arrow === undefined) return ask;
  const rest = ask
    .slice(arrow.length)
    .replace(gistOf(text).includes(" + ") ? /^[,:] / : /^(?:, `.*?`)?: /, "");
  return rest.charAt(0).toUpperCase() + rest.slice(1);
}
