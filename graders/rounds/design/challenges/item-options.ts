import { type OpenQuestion, withEdits } from "../../../designs/model/open-question.ts";
import { askAgain } from "../../../designs/advice/agenda/ask-again.ts";
import type { OpenItem } from "../../../designs/advice/agenda/open-items.ts";
import { isOpenPoint } from "../../../designs/advice/agenda/open-points.ts";
import { tickAnswer } from "../../../editor/edit/tick-answer.ts";
import { LETTERS } from "../../../designs/problem/option-letters.ts";
import type { OpenEntry } from "./open-entry.ts";

/** An answer to pick, and the worksheet with that answer. */
interface ItemOption {
  readonly text: string;
  readonly choose: () => string;
}

/**
 * The options for the open item: a question's choices, the possible meanings of a name, or a setting's values. Empty
 * for a fix to a step, which the candidate must type.
 */
export function itemOptions({ design: { text, blueprint }, item }: OpenEntry): ItemOption[] {
  const id = tickedQuestionId(item);
  const { questions, followUpQuestions } = blueprint.task;
  if (id !== undefined)
    return ((questions[id] ?? followUpQuestions[id])?.options ?? []).map((option, at) => ({
      text: option.text,
      choose: () => tickAnswer(text, id, LETTERS.charAt(at)),
    }));
  const isTyped =
    item?.kind === "choose" &&
    (["phrase", "newStep"].includes(item.answerBy) || item.says.rule === "ask-partition-keys");
  const question = isTyped ? undefined : (questionIn(item) ?? askAgain(blueprint, text, item));
  return (question?.choices ?? []).map(({ answer, meaning, edits }) => ({
    text:
      question?.kind === "rule" && !(item && isOpenPoint(item))
        ? meaning || answer.replace(/^\w+=/, "")
        : `\`${answer}\` ${meaning}`.trim(),
    choose: () => withEdits(text, edits),
  }));
}

export function questionIn(item: OpenItem | undefined): OpenQuestion | undefined {
  if (item?.kind === "proposals") return item.questions[0];
  return item?.kind === "choose" ? item.question : undefined;
}

/** The ID of the task's multiple-choice question, if the item is a missing or wrong answer to one. */
export function tickedQuestionId(item: OpenItem | undefined): string | undefined {
  if (item?.kind === "tick") return item.id;
  const [finding] = item?.findings ?? [];
  const isWrongTick = finding?.rule === "wrong-answer" && !finding.params.isAtStep;
  return isWrongTick ? finding.check.replace("question.", "") : undefined;
}
