import {
  type Diagram,
  messageOf,
  type OpenQuestion,
  statementOf,
  type Step,
} from "../../../../graders/designs/index.ts";
import { gistOf } from "../text/edit-message.ts";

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

/** A question under its step leaves out the arrow, unless it must say which part of a transaction it means. */
export function askAtStep(question: OpenQuestion, { text }: Step): string {
  if (gistOf(text).includes(" + ")) return statementOf(question);
  const { what, why } = messageOf(question);
  return why === undefined ? what : `${what} ${why}`;
}
