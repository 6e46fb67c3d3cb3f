import { type ReactElement, useState } from "react";
import {
  calculateSheet,
  type OpenItem,
  questionItem,
  readSheet,
  tickItem,
} from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { takeFocus } from "../../controls/take-focus.ts";
import { plainArrows } from "../board/arrow-look.ts";
import { plainBox } from "../board/box-look.ts";
import { EditorFrame } from "../editor/editor-frame.tsx";
import { useDisclosedParts } from "../interview/use-disclosed-parts.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { TickedQuestion } from "./choice-list.tsx";
import { ItemPrompt } from "./item-prompt.tsx";
import { RequestSteps } from "./request-steps.tsx";
import { useStepEditing } from "./use-step-editing.ts";

/** Review during a mock interview: the questions that kata needs answered to grade the design later. No result. */
export function RoundQuestions(): ReactElement {
  const whiteboard = useWhiteboard();
  const { open, answered } = useQuestions();
  const [skips, setSkips] = useState(0);
  const item = open[skips % open.length];
  const steps = useStepEditing({ item });
  const column = (
    <div className="challenge-card">
      <h3 key={item?.key} ref={takeFocus} tabIndex={-1}>
        {item ? `Open questions: ${open.length}` : "Nothing else to answer for now."}
      </h3>
      {!steps.isEditing && <RequestSteps steps={steps} />}
      {item && (
        <ItemPrompt key={`prompt ${item.key}`} item={item} steps={steps}>
          {open.length > 1 && <Button onClick={() => setSkips(skips + 1)}>Later</Button>}
        </ItemPrompt>
      )}
      {answered.map((id) => (
        <details key={id}>
          <summary>Change your answer: {whiteboard.subject?.task.questions[id]?.ask}</summary>
          <TickedQuestion id={id} />
        </details>
      ))}
    </div>
  );
  const boxes = whiteboard.board.boxes.map((box) => plainBox(whiteboard, box));
  return (
    <EditorFrame
      label="Questions"
      column={column}
      canvas={{ boxes, arrows: plainArrows(whiteboard) }}
      request={steps.diagram?.id}
      marks={steps.marks}
    />
  );
}

/** The open and answered questions. The problem's own questions are included only once the interviewer asks them. */
function useQuestions(): { open: OpenItem[]; answered: string[] } {
  const { subject, sheet, questions } = useWhiteboard();
  const parts = useDisclosedParts();
  const { blueprint } = calculateSheet(subject, readSheet(sheet.text).worksheet);
  const open = questions.map((question) => questionItem(blueprint, question));
  const answered: string[] = [];
  for (const id of Object.keys(subject.task.questions)) {
    if (!parts.some(({ heading }) => heading.startsWith(`${id}:`))) continue;
    if (blueprint.design.answers.get(id)?.letters.length === 1) answered.push(id);
    else open.push(tickItem(id));
  }
  return { open, answered };
}
