import { type ReactNode, useEffect, useEffectEvent } from "react";
import type { LatestDrawing } from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { useDispatch } from "../../whiteboard/state/use-ui.ts";
import { useWhiteboard } from "../../whiteboard/state/whiteboard.ts";

interface Props {
  readonly drawing: LatestDrawing;
  readonly onUndo: () => void;
}

/** What the model has drawn since the candidate's last message, as kata reads it. */
export function DrawingCard({ drawing: { changes, before }, onUndo }: Props): ReactNode {
  const { ui } = useWhiteboard();
  const dispatch = useDispatch();
  const showBoard = useEffectEvent(() => ui.stage === "scope" && dispatch.showStage("draw"));
  useEffect(() => void showBoard(), []);
  if (changes.length === 0) return null;
  return (
    <section className="drawing-card" aria-label="Just drawn">
      <header>
        <strong>Just drawn</strong>
        {before === undefined ? (
          <span className="soft">To undo it, first undo your own edit.</span>
        ) : (
          <>
            <span className="soft">Undoing costs nothing.</span>
            <Button size="small" aria-label="Undo the drawing" onClick={onUndo}>
              Undo
            </Button>
          </>
        )}
      </header>
      <div role="group" tabIndex={0} aria-label="Drawn parts">
        <dl translate="no">
          {changes.map(({ title, lines }, at) => (
            <div key={at}>
              <dt>{withCode(title)}</dt>
              {lines.map((line, nth) => (
                <dd key={nth}>{withCode(line)}</dd>
              ))}
            </div>
          ))}
        </dl>
      </div>
    </section>
  );
}
