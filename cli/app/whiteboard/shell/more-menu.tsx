import { useReactFlow } from "@xyflow/react";
import { type MouseEvent, type ReactElement, type ReactNode, use, useState } from "react";
import { Icon } from "../../controls/icon.tsx";
import { ActionButton } from "../actions/action-button.tsx";
import { pageActions } from "../actions/page-actions.ts";
import { RoundContext } from "../interview/use-round.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { Popup } from "./popup.tsx";

/** The top bar's overflow menu. `children` are the commands that depend on where the worksheet is stored. */
export function MoreMenu({ children }: { readonly children: ReactNode }): ReactElement {
  const whiteboard = useWhiteboard();
  const dispatch = useDispatch();
  const round = use(RoundContext);
  const flow = useReactFlow();
  const [isOpen, setOpen] = useState(false);
  const actions = pageActions(whiteboard, dispatch);
  const isOnBoard = whiteboard.ui.view === "board";
  const closeAfterChoice = ({ target, currentTarget }: MouseEvent<HTMLElement>): void => {
    const item = (target as Element).closest("a, button");
    if (item === null || !currentTarget.contains(item) || item.closest(".zoom")) return;
    setOpen(false);
    currentTarget.closest(".popup")?.querySelector("button")?.focus();
  };
  return (
    <Popup
      label="More"
      buttonContent={<Icon name="more" />}
      className="more-menu"
      isOpen={isOpen}
      onToggle={setOpen}
    >
      <div role="presentation" onClick={closeAfterChoice}>
        {isOnBoard && (
          <>
            <button type="button" onClick={() => dispatch.showView("sheet")}>
              Show the whole worksheet
            </button>
            <ActionButton action={actions.tidyUp} />
            <div className="zoom">
              <ActionButton action={{ label: "Zoom in", perform: () => void flow.zoomIn() }} />
              <ActionButton action={{ label: "Zoom out", perform: () => void flow.zoomOut() }} />
            </div>
          </>
        )}
        <ActionButton action={actions.print} />
        {round?.interviewPanel !== undefined && (
          <button type="button" onClick={() => dispatch.showInterview(true)}>
            Mock interview
          </button>
        )}
        {children}
      </div>
    </Popup>
  );
}
