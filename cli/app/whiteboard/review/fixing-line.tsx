import { type ReactNode, useState } from "react";
import { Button } from "../../../ui/parts/button.tsx";
import { IconButton } from "../../controls/icon.tsx";
import { withCode } from "../findings/findings.tsx";
import type { Fixing } from "../state/ui-state.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { HintLadder } from "./hint-ladder.tsx";

/** Keeps a failure in sight while the user fixes it in Draw or Trace. */
export function FixingLine(): ReactNode {
  const { ui, sheet } = useWhiteboard();
  const dispatch = useDispatch();
  const [helped, setHelped] = useState<Fixing>();
  const { fixing, stage } = ui;
  if (fixing?.openCount !== sheet.openCount || (stage !== "draw" && stage !== "trace"))
    return undefined;
  const isHelped = helped === fixing;
  return (
    <aside className="review-fixing" aria-label="What you are fixing">
      <div>
        <p>
          <b>{withCode(fixing.headline)}</b> {withCode(fixing.text)}
        </p>
        {fixing.hints.length > 0 && (
          <Button
            size="small"
            variant="quiet"
            aria-expanded={isHelped}
            onClick={() => setHelped(isHelped ? undefined : fixing)}
          >
            Hint
          </Button>
        )}
        <Button size="small" variant="quiet" onClick={() => dispatch.showStage("review")}>
          Check again
        </Button>
        <IconButton icon="remove" label="Dismiss" onClick={() => dispatch.setFixing(undefined)} />
      </div>
      {isHelped && <HintLadder hints={fixing.hints} />}
    </aside>
  );
}
