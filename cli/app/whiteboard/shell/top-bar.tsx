import { type ReactElement, type ReactNode, type Ref, useState } from "react";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { Icon } from "../../controls/icon.tsx";
import { ActionButton } from "../actions/action-button.tsx";
import { pageActions } from "../actions/page-actions.ts";
import { Hint } from "../hints/hint.tsx";
import { usePage } from "../state/page.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { coreRequests, labelOf } from "../steps/requests.ts";
import { MoreMenu } from "./more-menu.tsx";
import { Popup } from "./popup.tsx";
import { StageSwitch } from "./stage-switch.tsx";

interface Props {
  readonly isStandalone: boolean;
  readonly menu: ReactNode;
  readonly nextSlot: Ref<HTMLDivElement>;
  /** Content beside the title, such as whether the worksheet is saved. */
  readonly children: ReactNode;
}

/** The bar along the top of the canvas: the problem, the stage tabs, and the tools that all stages share. */
export function TopBar({ isStandalone, menu, nextSlot, children }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  const { ui, subject } = whiteboard;
  const dispatch = useDispatch();
  const { system, audience } = usePage();
  const [isTaskShown, setTaskShown] = useState(false);
  const actions = pageActions(whiteboard, dispatch);
  const isOnBoard = ui.view === "board";
  const isInReview = ui.stage === "review" || ui.stage === "defend";
  return (
    <header className="top-bar">
      <div className="top-left">
        <div className="task-name floats">
          {!isStandalone && (
            <a
              className="logo"
              href={`#${ADDRESS.designs}`}
              title="All designs"
              aria-label="All designs"
            >
              <Icon name="logo" />
            </a>
          )}
          <h1>
            {system.title}
            {audience === "answers" && <span className="soft">: answers</span>}
          </h1>
          <Popup
            label="The problem"
            buttonContent={<Icon name="down" />}
            className="task-popup"
            isOpen={isTaskShown}
            onToggle={setTaskShown}
          >
            {isTaskShown && (subject?.system ?? system).prompt}
            {isTaskShown && !ui.isRunLocked && (
              <>
                <h2>Requests to trace</h2>
                <ul>
                  {coreRequests(whiteboard).map((request) => (
                    <li key={request.id}>{labelOf(whiteboard, request)}</li>
                  ))}
                </ul>
              </>
            )}
          </Popup>
        </div>
        {children}
      </div>
      <StageSwitch />
      <div className="top-right">
        <div className="tools floats">
          <ActionButton action={actions.undo} />
          <ActionButton action={actions.redo} />
          {isOnBoard && <ActionButton action={actions.fit} />}
          {isOnBoard && !isInReview && audience === "candidate" && !ui.isRunLocked && (
            <Popup
              label="Hint"
              buttonContent={<Icon name="hint" />}
              className="hint-popup"
              isOpen={ui.isHintShown}
              onToggle={dispatch.showHint}
              staysOpen
            >
              {ui.isHintShown && <Hint />}
            </Popup>
          )}
          <MoreMenu>{menu}</MoreMenu>
        </div>
        <div ref={nextSlot} className="next-slot" />
      </div>
    </header>
  );
}
