import { type ReactElement, use, useState } from "react";
import { LEVEL_NAMES } from "../../../ui/level-names.ts";
import { Button } from "../../../ui/parts/button.tsx";
import type { DesignLine } from "../../../workspace/api/model/opinion.ts";
import { type ArrowLook, plainArrows } from "../board/arrow-look.ts";
import { type BoxLook, plainBox } from "../board/box-look.ts";
import { EditableCanvas } from "../draw/editable-canvas.tsx";
import { ColumnFrame, PALETTE_PX } from "../frame/column-frame.tsx";
import { isSameLink } from "../layout/link.ts";
import { OpinionSlots } from "../state/page.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { AnswerTray } from "./answer-tray.tsx";
import { FollowUpList, useFollowUps } from "./follow-up-list.tsx";
import { LastCard } from "./last-card.tsx";
import { useLevel } from "./use-level.ts";

/** How many questions "Ask me more" adds. */
const MORE_QUESTIONS = 3;

/** Follow-up questions, which the user answers with the board in view, and rates. */
export function DefendStage(): ReactElement {
  const whiteboard = useWhiteboard();
  const dispatch = useDispatch();
  const opinion = use(OpinionSlots);
  const [level, setLevel] = useLevel();
  const all = useFollowUps();
  const at = whiteboard.ui.followUp ?? 0;
  const expectedCount = all.filter(({ isExtra }) => isExtra !== true).length;
  // Review's result may have opened an extra question, and a design may have no others yet.
  const [extraCount, setExtraCount] = useState(Math.max(0, at + 1 - expectedCount));
  const questions = all.slice(0, expectedCount + extraCount);
  const question = questions[at];
  const open = whiteboard.ui.followUp === undefined && opinion?.tray ? opinion : undefined;

  const changeLevel = (picked: string): void => {
    setLevel(picked);
    setExtraCount(0);
    dispatch.showFollowUp(0);
  };
  const askMore = (): void => {
    setExtraCount(extraCount + MORE_QUESTIONS);
    dispatch.showFollowUp(questions.length);
  };
  const column = (
    <>
      {opinion?.list}
      <header className="challenges-header">
        <h2>An interviewer asks</h2>
        {open ? (
          <Button variant="link" onClick={() => dispatch.showFollowUp(0)}>
            Show questions
          </Button>
        ) : (
          <label className="defense-level">
            Seniority
            <select value={level} onChange={({ target }) => changeLevel(target.value)}>
              {Object.entries(LEVEL_NAMES).map(([value, name]) => (
                <option key={value} value={value}>
                  {name}
                </option>
              ))}
            </select>
          </label>
        )}
      </header>
      {!open && <FollowUpList questions={questions} current={at} />}
    </>
  );
  const Question = opinion?.Question ?? AnswerTray;
  const tray = question ? (
    <Question key={question.ask} question={question} onNext={() => dispatch.showFollowUp(at + 1)} />
  ) : (
    <LastCard asked={questions} onMore={questions.length < all.length ? askMore : undefined} />
  );
  return (
    <ColumnFrame label="Questions" column={column} trayLabel="Answer" tray={open?.tray ?? tray}>
      <EditableCanvas {...lineLooks(whiteboard, open?.line)} bottomPx={PALETTE_PX} isCompact />
    </ColumnFrame>
  );
}

/** The plain board, with the boxes and the arrow of one line highlighted. */
function lineLooks(
  whiteboard: Whiteboard,
  line: DesignLine | undefined,
): { boxes: BoxLook[]; arrows: ArrowLook[] } {
  return {
    boxes: whiteboard.board.boxes.map((box): BoxLook => {
      const look = plainBox(whiteboard, box);
      return line?.boxes.includes(box.name) ? { ...look, halo: "warn" } : look;
    }),
    arrows: plainArrows(whiteboard).map((arrow): ArrowLook =>
      line?.arrow ? { ...arrow, state: isSameLink(arrow, line.arrow) ? "lit" : "faint" } : arrow,
    ),
  };
}
