import type { ReactElement, ReactNode } from "react";
import { Icon } from "../controls/icon.tsx";
import { usePage } from "./state/page.ts";
import { useWhiteboard } from "./state/whiteboard.ts";
import { useDispatch } from "./state/use-ui.ts";
import { ActionButton } from "./actions/action-button.tsx";
import { pageActions } from "./actions/page-actions.ts";

const VIEWS = { board: "Board", sheet: "Sheet" } as const;

/** The title, the switch between board and sheet, and the buttons for the whole page. */
export function Toolbar({ children }: { readonly children: ReactNode }): ReactElement {
  const whiteboard = useWhiteboard();
  const { ui, hasBoard, isRunnable } = whiteboard;
  const dispatch = useDispatch();
  const page = usePage();
  const actions = pageActions(whiteboard, dispatch);
  return (
    <header className="toolbar">
      <h1>
        {page.system.title}
        {page.audience === "answers" && <span className="soft">: answers</span>}
      </h1>
      {hasBoard && (
        <div className="switch" role="group" aria-label="View">
          {(["board", "sheet"] as const).map((view) => (
            <button
              key={view}
              type="button"
              aria-pressed={ui.view === view}
              onClick={() => dispatch.showView(view)}
            >
              {VIEWS[view]}
            </button>
          ))}
        </div>
      )}
      {children}
      <div className="commands">
        <ActionButton action={actions.undo} />
        <ActionButton action={actions.redo} />
        <ActionButton action={actions.print} />
      </div>
      {isRunnable && (
        <ActionButton action={actions.toggleRun} className={ui.isRunning ? "run" : "run primary"}>
          <Icon name={ui.isRunning ? "stop" : "run"} />
        </ActionButton>
      )}
    </header>
  );
}
