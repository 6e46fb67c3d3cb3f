import { type ReactElement, use, useState } from "react";
import { type DefenseQuestion, defenseQuestions } from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button, buttonClass } from "../../../ui/parts/button.tsx";
import { Icon } from "../../controls/icon.tsx";
import { takeFocus } from "../../controls/take-focus.ts";
import { plainArrows } from "../board/arrow-look.ts";
import { plainBox } from "../board/box-look.ts";
import { Canvas } from "../canvas/canvas.tsx";
import { Tray, TRAY_PX } from "../frame/tray.tsx";
import { CompareAddress, ReviewButton } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/** Three follow-up questions, answered aloud with the board in view. kata does not listen, and stores nothing. */
export function DefendStage(): ReactElement {
  const whiteboard = useWhiteboard();
  const { board, subject, run } = whiteboard;
  const [{ set, at }, setTurn] = useState({ set: 0, at: 0 });
  const verdict = run?.report.design;
  const blueprint = run?.calculation?.blueprint;
  const questionsIn = (index: number): DefenseQuestion[] =>
    subject && verdict && blueprint ? defenseQuestions(subject, { verdict, blueprint }, index) : [];
  const question = questionsIn(set)[at];
  const hasMore = question === undefined && questionsIn(set + 1).length > 0;
  return (
    <Canvas
      boxes={board.boxes.map((box) => plainBox(whiteboard, box))}
      arrows={plainArrows(whiteboard)}
      bottomPx={TRAY_PX}
    >
      {question === undefined ? (
        <End onMore={hasMore ? () => setTurn({ set: set + 1, at: 0 }) : undefined} />
      ) : (
        <Turn
          key={question.ask}
          number={at + 1}
          question={question}
          onNext={() => setTurn({ set, at: at + 1 })}
        />
      )}
    </Canvas>
  );
}

interface TurnProps {
  readonly number: number;
  readonly question: DefenseQuestion;
  readonly onNext: () => void;
}

function Turn({ number, question, onNext }: TurnProps): ReactElement {
  const [isAnswered, setAnswered] = useState(false);
  return (
    <Tray
      className="defense"
      seal={number}
      tone="strong"
      title="Answer aloud"
      text={question.isUnchecked ? "kata did not check this." : "Take about two minutes."}
      actions={
        <Button
          variant="primary"
          ref={takeFocus}
          onClick={isAnswered ? onNext : () => setAnswered(true)}
        >
          {isAnswered ? "Next" : "I have answered"}
        </Button>
      }
    >
      <div aria-live="polite">
        <h3>{withCode(question.ask)}</h3>
        {isAnswered && <AnswerCheck question={question} />}
      </div>
    </Tray>
  );
}

function End({ onMore }: { readonly onMore: (() => void) | undefined }): ReactElement {
  const compareAddress = use(CompareAddress);
  const reviewButton = use(ReviewButton);
  return (
    <Tray
      className="defense-end"
      seal={<Icon name="check" />}
      tone="good"
      title="That was the last question"
      text="If an answer showed a gap, go back and draw what closes it."
      actions={
        <>
          {compareAddress !== undefined && (
            <a
              className={buttonClass({ variant: "primary" })}
              href={`#${compareAddress}`}
              ref={takeFocus}
            >
              Compare with ours
            </a>
          )}
          {reviewButton}
          {onMore && <Button onClick={onMore}>Ask me more</Button>}
        </>
      }
    />
  );
}

/** The checklist for a question that has none of its own. */
const GENERAL_POINTS = [
  "you named the boxes and the steps that do it",
  "you said what happens if one of them fails",
];

/** The points of a good answer, for the user to tick. */
function AnswerCheck({ question }: { readonly question: DefenseQuestion }): ReactElement {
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
