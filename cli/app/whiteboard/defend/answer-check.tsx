import type { ReactElement } from "react";
import type { DefenseQuestion } from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";

/** The checklist for a question that has none of its own. */
const GENERAL_POINTS = [
  "you named the boxes and the steps that do it",
  "you said what happens if one of them fails",
];

/** The points of a good answer, for the user to tick. */
export function AnswerCheck({ question }: { readonly question: DefenseQuestion }): ReactElement {
  const { listenFor, ourAnswer } = question;
  return (
    <>
      <fieldset>
        <legend>Tick what your answer covered</legend>
        {(listenFor.length > 0 ? listenFor : GENERAL_POINTS).map((point) => (
          <label key={point}>
            <input type="checkbox" />
            <span>{withCode(point)}</span>
          </label>
        ))}
      </fieldset>
      {ourAnswer !== undefined && (
        <details>
          <summary>Our answer</summary>
          {withCode(ourAnswer)}
        </details>
      )}
    </>
  );
}
