import { type ReactNode, use } from "react";
import { IconButton } from "../../controls/icon.tsx";
import { RoundContext } from "../interview/use-round.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/**
 * The column beside the board. It shows the mock interview panel before and after an interview.
 * @param children the content to show instead, in a mock interview that a friend leads
 */
export function SidePanel({ children }: { readonly children: ReactNode }): ReactNode {
  const { ui } = useWhiteboard();
  const dispatch = useDispatch();
  const round = use(RoundContext);
  if (children !== undefined) return <aside className="side">{children}</aside>;
  if (round?.live?.session.isDone === false) return undefined;
  if (ui.isInterviewShown && round?.interviewPanel !== undefined)
    return (
      <aside className="side reads" aria-label="Mock interview">
        <IconButton icon="remove" label="Close" onClick={() => dispatch.showInterview(false)} />
        {round.interviewPanel}
      </aside>
    );
  return undefined;
}
