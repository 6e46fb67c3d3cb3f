import { diagramAt, type ReportedFinding } from "../../../../graders/designs/index.ts";
import type { Fixing } from "../state/ui-state.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/** Why the user leaves Review. */
export type Errand = Omit<Fixing, "openCount">;

/** Goes to where a line of the sheet is edited: a step in Trace, a box in Draw, or else the sheet itself. */
export function useShow(): (line: number | undefined) => void {
  const { board } = useWhiteboard();
  const dispatch = useDispatch();
  return (line) => {
    const diagram = diagramAt(board, line ?? 0);
    const step = diagram?.steps.findIndex((it) => it.line === line) ?? -1;
    const box = board.boxes.find((it) => it.line === line);
    if (diagram !== undefined) dispatch.showRequest(diagram, step === -1 ? undefined : step);
    else if (box !== undefined) dispatch.showBox(box.name);
    else dispatch.showSheetLine(line);
  };
}

/** Goes to the box or request that must change, and keeps the reason in sight. A step's menu stays shut, since it lists repairs. */
export function useRedraw(): (
  errand: Errand,
  at: Pick<ReportedFinding, "line" | "lacksStep">,
) => void {
  const { board, sheet } = useWhiteboard();
  const dispatch = useDispatch();
  return (errand, { line, lacksStep }) => {
    const request = lacksStep?.request ?? diagramAt(board, line ?? 0)?.id;
    const box = board.boxes.find((it) => it.line === line);
    dispatch.setFixing({ ...errand, openCount: sheet.openCount });
    if (request === undefined && box !== undefined) dispatch.showBox(box.name);
    else dispatch.traceRequest(request);
  };
}
