import { type ReactElement, useState } from "react";
import { Button } from "../../../ui/parts/button.tsx";
import { withCode } from "../findings/findings.tsx";
import { useAgenda } from "../state/use-agenda.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { hintsFor } from "./hints.ts";

/** One hint for where the user is. While it is shown, the sheet is graded in every stage. */
export function Hint(): ReactElement {
  const hints = hintsFor(useWhiteboard(), useAgenda());
  // Once the user has moved on, the next problem starts with a nudge again.
  return <HintLadder key={hints.join()} hints={hints} />;
}

/** The first hint, and each further one on request. */
function HintLadder({ hints }: { readonly hints: readonly string[] }): ReactElement {
  const [shown, setShown] = useState(1);
  const hasMore = shown < hints.length;
  return (
    <div className="review-hints">
      <div role="status">
        {hints.slice(0, shown).map((hint) => (
          <p key={hint} className="soft">
            {withCode(hint)}
          </p>
        ))}
      </div>
      {hints.length > 1 && (
        // The button stays, so that the focus does.
        <Button size="small" onClick={() => setShown(hasMore ? shown + 1 : 1)}>
          {hasMore ? "Tell me more" : "Show less"}
        </Button>
      )}
    </div>
  );
}
