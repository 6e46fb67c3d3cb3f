import { type ReactElement, useId, useState } from "react";
import {
  LETTERS,
  type OpenQuestion,
  SOMETHING_ELSE,
  withEdits,
  setupTargetOf,
} from "../../../../graders/designs/index.ts";
import { dropDirectArrows, tickAnswer } from "../../../../graders/editor/index.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { withSettings } from "../watch/remedies.ts";
import { choiceText, SOMETHING_ELSE_TEXT } from "./choice-text.ts";
import { PolicyForm } from "./policy-form.tsx";
import { ValueChoices } from "../watch/value-choices.tsx";

interface Answer {
  readonly text: string;
  readonly isGiven?: boolean;
  readonly change: (sheet: string) => string;
}

/** The answers to a question that no step can state, such as which of the user's columns holds a status. */
export function QuestionChoices({ question }: { readonly question: OpenQuestion }): ReactElement {
  const { sheet } = useWhiteboard();
  const target = setupTargetOf(question);
  if (target) return <ValueChoices target={target} choices={question.choices} />;
  if (question.rule === "ask-policy" && question.params.topic === "strain")
    return (
      <PolicyForm
        choices={question.choices}
        onSubmit={(policy) => sheet.edit((text) => withSettings(text, policy))}
      />
    );
  const answers = question.choices.map((choice): Answer => ({
    text: choiceText(question, choice),
    change: keepingPlaces((text) => dropDirectArrows(text, withEdits(text, choice.edits))),
  }));
  return <ChoiceList answers={answers} />;
}

/** A multiple-choice question from an older worksheet or a pack. The answer is saved as a ticked checkbox. */
export function TickedQuestion({ id }: { readonly id: string }): ReactElement {
  const { subject, run } = useWhiteboard();
  const given = run?.calculation?.blueprint.design.answers.get(id)?.letters ?? [];
  const answerOf = (text: string, letter: string): Answer => ({
    text,
    isGiven: given.includes(letter),
    change: (sheet) => tickAnswer(sheet, id, letter),
  });
  const { options = [] } = subject?.task.questions[id] ?? subject?.task.followUpQuestions[id] ?? {};
  const answers = options.map(({ text }, at) => answerOf(text, LETTERS.charAt(at)));
  return (
    <ChoiceList answers={[...answers, answerOf(SOMETHING_ELSE_TEXT, SOMETHING_ELSE.letter)]} />
  );
}

/** A radio list. It needs a submit button, because the arrow keys check each radio that they pass. */
function ChoiceList({ answers }: { readonly answers: readonly Answer[] }): ReactElement {
  const { sheet } = useWhiteboard();
  const name = useId();
  const [picked, pick] = useState(answers.findIndex(({ isGiven }) => isGiven));
  return (
    <form
      className="review-choices"
      onSubmit={(event) => {
        event.preventDefault();
        const answer = answers[picked];
        if (answer !== undefined) sheet.edit(answer.change);
      }}
    >
      {answers.map(({ text }, at) => (
        <label key={at}>
          <input
            type="radio"
            name={name}
            required
            checked={at === picked}
            onChange={() => pick(at)}
          />
          <span>{withCode(text)}</span>
        </label>
      ))}
      <Button type="submit" variant="primary">
        Answer
      </Button>
    </form>
  );
}
