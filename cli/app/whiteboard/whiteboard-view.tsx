import { ReactFlowProvider } from "@xyflow/react";
import type { ReactElement, ReactNode } from "react";
import type { PageData } from "../../ui/worksheet/page-data.ts";
import { BoardView } from "./board/board-view.tsx";
import { RoundContext, type RoundProps, useRound } from "./interview/use-round.ts";
import { SheetView } from "./sheet/sheet-view.tsx";
import { SideColumn } from "./side/side-column.tsx";
import { PageContext } from "./state/page.ts";
import type { Sheet } from "./state/use-sheet.ts";
import { WhiteboardContext, useWhiteboardState } from "./state/whiteboard.ts";
import { Toolbar } from "./toolbar.tsx";
import { Coach } from "./coach/coach.tsx";
import { HasLessons } from "./coach/idea-text.tsx";

interface Props extends RoundProps {
  readonly page: PageData;
  readonly sheet: Sheet;
  readonly hasLessons?: boolean;
  /** False for somebody else's design. */
  readonly offersGuide?: boolean;
  /** The part of the toolbar that depends on where the sheet is stored. */
  readonly children: ReactNode;
}

/** The whole whiteboard, for the app and for the single-file page. */
export function WhiteboardView({
  page,
  sheet,
  hasLessons = false,
  offersGuide = true,
  children,
  ...interview
}: Props): ReactElement {
  const whiteboard = useWhiteboardState(page, sheet);
  const round = useRound(whiteboard, interview);

  const { hasBoard, ui } = whiteboard;
  const isOnBoard = hasBoard && ui.view === "board";
  const hasSide = hasBoard || (page.audience === "candidate" && ui.isRunning);
  return (
    <PageContext value={page}>
      <WhiteboardContext value={whiteboard}>
        <RoundContext value={round}>
          <div className={isOnBoard ? "whiteboard on-board" : "whiteboard"}>
            <Toolbar>{children}</Toolbar>
            <HasLessons value={hasLessons}>
              <Coach offersGuide={offersGuide} />
            </HasLessons>
            <div className="stage">
              {isOnBoard && (
                <ReactFlowProvider key={sheet.openCount}>
                  <BoardView />
                </ReactFlowProvider>
              )}
              <SheetView isShown={!isOnBoard} />
            </div>
            <SideColumn isShown={hasSide} />
          </div>
        </RoundContext>
      </WhiteboardContext>
    </PageContext>
  );
}
