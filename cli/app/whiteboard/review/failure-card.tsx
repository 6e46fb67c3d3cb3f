import { type ReactElement, type ReactNode, useState } from "react";
import type { Failure, IdleBox } from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { Icon } from "../../controls/icon.tsx";
import { Pin } from "../canvas/pin.tsx";
import { withCode } from "../findings/findings.tsx";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { canWatch } from "../watch/watch-view.tsx";
import { anchorOf, Card } from "./card.tsx";
import { HintLadder } from "./hint-ladder.tsx";
import { findingHints } from "./hints.ts";
import { RepairOffer } from "./repair-offer.tsx";

interface Props {
  readonly failure: Failure;
  /** A box that may have been drawn to fix it. */
  readonly idleBox: IdleBox | undefined;
  readonly number: number;
  /** A phone has room for only the current card. */
  readonly isCurrent: boolean;
  readonly onWatch: () => void;
  readonly onFix: () => void;
}

/** A failure, pinned where it happens. */
export function FailureCard(props: Props): ReactElement {
  const { failure, idleBox, number, isCurrent, onWatch, onFix } = props;
  const whiteboard = useWhiteboard();
  const [isHelped, setHelped] = useState(false);
  const { headline, sentence, place, finding } = failure;
  const isWatchable = canWatch(whiteboard, finding);
  const variant = isCurrent ? "primary" : undefined;
  return (
    <Card
      place={place}
      caption={finding.isGate ? undefined : "Costs points"}
      title={headline}
      number={number}
      takesFocus={isCurrent}
      className={isCurrent ? "review-failure" : "review-failure review-later"}
    >
      <p>{withCode(sentence)}</p>
      {idleBox && <IdleNote box={idleBox} />}
      <footer>
        {isWatchable && (
          <Button variant={variant} onClick={onWatch}>
            <Icon name="run" />
            Watch it happen
          </Button>
        )}
        <Button variant={isWatchable ? "quiet" : variant} onClick={onFix}>
          Fix it
        </Button>
        <Button variant="quiet" aria-expanded={isHelped} onClick={() => setHelped(!isHelped)}>
          Hint
        </Button>
      </footer>
      {isHelped && (
        <HintLadder hints={findingHints(whiteboard, finding)}>
          <RepairOffer finding={finding} />
        </HintLadder>
      )}
    </Card>
  );
}

/** The failures' numbers, from 1 for the worst. Failures at one place share a pin. */
export function FailurePins({ failures }: { readonly failures: readonly Failure[] }): ReactNode {
  const anchors = failures.map(({ place }) => anchorOf(place));
  const keys = anchors.map((anchor) => JSON.stringify(anchor));
  return anchors.map(
    (anchor, at) =>
      anchor &&
      keys.indexOf(keys[at] ?? "") === at && (
        <Pin key={at} at={anchor} tone={failures[at]?.finding.isGate === true ? "bad" : "warn"}>
          {keys.flatMap((key, other) => (key === keys[at] ? other + 1 : [])).join()}
        </Pin>
      ),
  );
}

/** Says why a box that the user has drawn has not helped, and leads to the request that could use it. */
function IdleNote({ box: { name, request } }: { readonly box: IdleBox }): ReactNode {
  const { openCount } = useWhiteboard().sheet;
  const dispatch = useDispatch();
  const trace = (): void => {
    dispatch.setFixing({
      headline: `Add a step that uses ${name}.`,
      text: "Click that box, or “read” or “write” beside its data.",
      hints: [],
      openCount,
    });
    dispatch.traceRequest(request);
  };
  return (
    <p>
      <b>{`No request uses ${name} yet, so it changes nothing. `}</b>
      <Button variant="link" onClick={trace}>
        Add it to a request
      </Button>
    </p>
  );
}
