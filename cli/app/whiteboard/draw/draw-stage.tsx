import type { ReactElement } from "react";
import { plainArrows } from "../board/arrow-look.ts";
import { plainBox } from "../board/box-look.ts";
import { NextButton } from "../frame/next-button.tsx";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { EditableCanvas } from "./editable-canvas.tsx";

/** The stage for drawing boxes, arrows, data and notes. It shows no grading feedback. */
export function DrawStage(): ReactElement {
  const whiteboard = useWhiteboard();
  const dispatch = useDispatch();
  return (
    <EditableCanvas
      boxes={whiteboard.board.boxes.map((box) => plainBox(whiteboard, box))}
      arrows={plainArrows(whiteboard)}
    >
      <NextButton onClick={() => dispatch.showStage("trace")}>Trace requests</NextButton>
    </EditableCanvas>
  );
}
