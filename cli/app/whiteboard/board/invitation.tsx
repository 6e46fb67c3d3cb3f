import type { ReactNode } from "react";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { addOpening, openingsFor } from "../text/openings.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { unfinishedRequest } from "../state/unfinished-request.ts";
import { useDispatch } from "../state/use-ui.ts";

const MAX_OPENINGS = 2;

/** In a corner of the canvas: how to draw the first arrow of the board or of a request, and why a drag drew none. */
export function Invitation({ refusal }: { readonly refusal: string | undefined }): ReactNode {
  const whiteboard = useWhiteboard();
  const { sheet, board, diagram, subject, ui } = whiteboard;
  const dispatch = useDispatch();
  const { isTracing, caller } = useTracing();
  if (subject === undefined || board.boxes.length < 2 || ui.menu !== undefined) return undefined;
  const { task } = subject;
  const isBlank = board.diagrams.every(({ steps }) => steps.length === 0);
  const first = isBlank && !isTracing ? (diagram ?? unfinishedRequest(whiteboard)) : undefined;
  const begun = isTracing && diagram?.steps.length === 0 ? diagram : undefined;
  if (!first && !(begun && caller) && refusal === undefined) return undefined;
  return (
    <div className="invitation">
      {refusal !== undefined && <b role="alert">{refusal}</b>}
      {first && (
        <>
          <span>Drag from a box's dot to another box, or:</span>
          <button type="button" className="primary" onClick={() => dispatch.traceRequest(first.id)}>
            Draw the first arrow
          </button>
        </>
      )}
      {begun && caller && <span>Click the box that {caller.name} calls first.</span>}
      {begun &&
        openingsFor(task, board, begun)
          .slice(0, MAX_OPENINGS)
          .map((opening) => (
            <button
              key={opening.path}
              type="button"
              onClick={({ currentTarget }) => {
                currentTarget.closest<HTMLElement>(".canvas")?.focus();
                sheet.edit(keepingPlaces((text) => addOpening(text, task, begun.id, opening)));
                dispatch.selectStep(undefined);
              }}
            >
              <b>Begin like {opening.request}</b> <small>{opening.path}</small>
            </button>
          ))}
    </div>
  );
}
