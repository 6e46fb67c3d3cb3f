import { type ReactElement, use, useState } from "react";
import { Button, buttonClass } from "../../../ui/parts/button.tsx";
import { takeFocus } from "../../controls/take-focus.ts";
import { plainArrows } from "../board/arrow-look.ts";
import { plainBox } from "../board/box-look.ts";
import { EditableCanvas } from "../draw/editable-canvas.tsx";
import { withCode } from "../findings/findings.tsx";
import { ColumnFrame, PALETTE_PX } from "../frame/column-frame.tsx";
import { CompareAddress, ReviewButton } from "../state/page.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { FIRST_QUESTIONS, FollowUpList, useFollowUps } from "./follow-up-list.tsx";

/** Follow-up questions, answered aloud with the board in view. kata does not listen, and stores nothing. */
export function DefendStage(): ReactElement {
  const whiteboard = useWhiteboard();
  const dispatch = useDispatch();
  const compareAddress = use(CompareAddress);
  const reviewButton = use(ReviewButton);
  const all = useFollowUps();
  const at = whiteboard.ui.followUp ?? 0;
  const [count, setCount] = useState(Math.max(FIRST_QUESTIONS, at));
  const [answered, setAnswered] = useState<number>();
  const questions = all.slice(0, count);
  const question = questions[at];
  const isAnswered = answered === at;

  const column = (
    <>
      <header className="challenges-header">
        <h2>An interviewer asks</h2>
      </header>
      <FollowUpList questions={questions} current={at} />
    </>
  );
  const tray = question ? (
    <div className="defense" aria-live="polite">
      <h3>{withCode(question.ask)}</h3>
      {isAnswered ? (
        <p>
          <b>A model answer.</b> {withCode(question.modelAnswer)}
        </p>
      ) : (
        <p className="soft">
          Answer aloud: say what happens step by step, and what your choice costs.
        </p>
      )}
      <Button
        variant="primary"
        ref={takeFocus}
        onClick={() => (isAnswered ? dispatch.showFollowUp(at + 1) : setAnswered(at))}
      >
        {isAnswered ? "Next" : "Show a model answer"}
      </Button>
    </div>
  ) : (
    <div className="defense">
      <h3 ref={takeFocus} tabIndex={-1}>
        {all.length > 0 ? "That was the last question" : "No questions yet"}
      </h3>
      <p className="soft">If your design has a gap, close it in Review.</p>
      <footer>
        {compareAddress !== undefined && (
          <a className={buttonClass({ variant: "primary" })} href={`#${compareAddress}`}>
            Compare with ours
          </a>
        )}
        {reviewButton}
        {count < all.length && (
          <Button onClick={() => setCount(count + FIRST_QUESTIONS)}>Ask me more</Button>
        )}
      </footer>
    </div>
  );
  const boxes = whiteboard.board.boxes.map((box) => plainBox(whiteboard, box));
  return (
    <ColumnFrame label="Questions" column={column} trayLabel="Answer aloud" tray={tray}>
      <EditableCanvas
        boxes={boxes}
        arrows={plainArrows(whiteboard)}
        bottomPx={PALETTE_PX}
        isCompact
      />
    </ColumnFrame>
  );
}
