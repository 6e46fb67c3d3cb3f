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
import { HasLessons } from "./findings/idea-text.tsx";
import { DispatchContext, useUi } from "./state/use-ui.ts";
import { INITIAL_UI } from "./state/ui-state.ts";
import { useShortcuts } from "./actions/use-shortcuts.ts";
import type { Action } from "./actions/action.ts";

interface Props extends RoundProps {
  readonly page: PageData;
  readonly sheet: Sheet;
  readonly hasLessons?: boolean;
  /** False for somebody else's design. */
  readonly offersGuide?: boolean;
  /** More actions whose keys are to work, such as Save. */
  readonly actions?: readonly Action[];
  /** Takes the place of the conversation in a round that a friend leads. */
  readonly roundPanel?: ReactNode;
  /** The part of the toolbar that depends on where the sheet is stored. */
  readonly children: ReactNode;
}

/** The whole whiteboard, for the app and for the single-file page. */
export function WhiteboardView({
  page,
  sheet,
  hasLessons = false,
  offersGuide = true,
  actions = [],
  roundPanel,
  children,
  ...interview
}: Props): ReactElement {
  const [ui, dispatch] = useUi(sheet, { ...INITIAL_UI, isRunning: page.audience === "answers" });
  const whiteboard = useWhiteboardState(page, sheet, ui);
  const round = useRound(sheet, dispatch, interview);
  useShortcuts(whiteboard, dispatch, actions);

  const { hasBoard } = whiteboard;
  const isOnBoard = hasBoard && ui.view === "board";
  const hasSide =
    hasBoard || roundPanel !== undefined || (page.audience === "candidate" && ui.isRunning);
  return (
    <PageContext value={page}>
      <DispatchContext value={dispatch}>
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
              <HasLessons value={hasLessons}>
                <SideColumn isShown={hasSide}>{roundPanel}</SideColumn>
              </HasLessons>
            </div>
          </RoundContext>
        </WhiteboardContext>
      </DispatchContext>
    </PageContext>
  );
}
