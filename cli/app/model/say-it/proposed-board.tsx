import { ReactFlowProvider } from "@xyflow/react";
import { type ReactElement, useRef } from "react";
import { readBoard } from "../../../../graders/designs/index.ts";
import type { Proposal, Translated } from "../../../../graders/rounds/index.ts";
import { Canvas } from "../../whiteboard/canvas/canvas.tsx";
import { type KeptView, KeptViewContext } from "../../whiteboard/canvas/kept-view.ts";
import { useWhiteboard, WhiteboardContext } from "../../whiteboard/state/whiteboard.ts";
import { proposedLooks } from "./proposed-looks.ts";

/** Keeps an arrow that runs below the boxes clear of the tray. */
const MARGIN_PX = 12;

interface Props {
  readonly translated: Translated;
  readonly proposal: Proposal;
  /** The proposal's sheet, with a place for each box. */
  readonly sheet: string;
}

/** The proposed design, which can be panned and zoomed, but not edited. It has no grade. */
export function ProposedBoard({ translated, proposal, sheet }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  const keptView = useRef<KeptView>(undefined);
  const proposed = {
    ...whiteboard,
    sheet: { ...whiteboard.sheet, text: sheet },
    board: readBoard(sheet),
    ui: { ...whiteboard.ui, box: undefined, highlight: undefined },
  };
  const { boxes, arrows, positions } = proposedLooks(proposed, translated, proposal);
  return (
    <WhiteboardContext value={proposed}>
      <KeptViewContext value={keptView}>
        <ReactFlowProvider>
          <Canvas
            boxes={boxes}
            arrows={arrows}
            fixedPositions={positions}
            bottomPx={MARGIN_PX}
            isCompact
          />
        </ReactFlowProvider>
      </KeptViewContext>
    </WhiteboardContext>
  );
}
