import { type ReactElement, useLayoutEffect } from "react";
import {
  changeText,
  type Session,
  twistIndex,
  type UntimedEvent,
} from "../../../../../graders/rounds/index.ts";
import { Button } from "../../../../ui/parts/button.tsx";
import { ConfirmButton } from "../../../controls/confirm-button.tsx";
import { useDispatch } from "../../../whiteboard/state/use-ui.ts";
import { useWhiteboard } from "../../../whiteboard/state/whiteboard.ts";
import { SendDesign } from "./send-design.tsx";

interface Props {
  readonly session: Session;
  /** The problem's blank worksheet. */
  readonly blank: string;
  /** Whether the talking is over, and the candidate completes the sheet for kata's grade. */
  readonly isHandingIn: boolean;
  readonly setHandingIn: (isHandingIn: boolean) => void;
  /** Whether events are being stored. Until they are, further events would be refused as out of date. */
  readonly isLogging: boolean;
  readonly log: (events: readonly UntimedEvent[]) => unknown;
}

/** The candidate's panel in an interview with a friend: the problem, and controls such as Pause and End. */
export function FriendPanel(props: Props): ReactElement {
  const dispatch = useDispatch();
  // Enters interview mode before the first paint, so that a shared screen never shows a finding.
  useLayoutEffect(() => {
    dispatch.startRound();
    return () => dispatch.endRound();
  }, [dispatch]);
  return (
    <section className="friend-panel" aria-label="Interview">
      {props.isHandingIn ? <HandIn {...props} /> : <Moves {...props} />}
    </section>
  );
}

function Moves({ session, blank, setHandingIn, log }: Props): ReactElement {
  const { system, change, isPaused } = session;
  const { sheet } = useWhiteboard();
  const dispatch = useDispatch();
  const applyTwist = (): void => {
    log([
      { kind: "snapshot", of: "twist", text: sheet.text },
      { kind: "twist", index: twistIndex(session) },
    ]);
  };
  const end = (): void => {
    if (!isPaused) log([{ kind: "paused" }]);
    setHandingIn(true);
    dispatch.showStage("review");
  };
  return (
    <>
      <p>
        <strong>Your friend leads.</strong> Talk to them, and ask them for numbers. For your
        estimates, choose “Show the whole worksheet” in the menu.
      </p>
      <details open>
        <summary>The problem</summary>
        <p>{system.prompt}</p>
      </details>
      <p role="status" className={change && "twist"}>
        {change && (
          <>
            <strong>The twist:</strong> {changeText(session)}
          </>
        )}
      </p>
      <div className="moves">
        <SendDesign session={session} sheet={sheet.text} blank={blank} />
        {change === undefined && (
          <ConfirmButton
            question="Apply the twist?"
            consequence="Do this once your friend has announced that a requirement changes."
            action="Apply the twist"
            onConfirm={applyTwist}
          >
            Apply the twist
          </ConfirmButton>
        )}
      </div>
      <div className="moves">
        <Button onClick={() => log([{ kind: isPaused ? "continued" : "paused" }])}>
          {isPaused ? "Resume" : "Pause"}
        </Button>
        <Button onClick={end}>End the interview</Button>
      </div>
    </>
  );
}

function HandIn({ isLogging, setHandingIn, log }: Props): ReactElement {
  const { sheet } = useWhiteboard();
  return (
    <>
      <p role="status">
        <strong>While your friend writes their feedback:</strong> kata grades only what is on your
        worksheet, so add the estimates, tables and API that you only said aloud. Then answer what
        is left under Questions.
      </p>
      <div className="moves">
        <Button
          // Remounts the button once it is enabled, because `autoFocus` does not work on a disabled button.
          key={String(isLogging)}
          disabled={isLogging}
          variant="primary"
          autoFocus
          onClick={() =>
            log([{ kind: "snapshot", of: "final", text: sheet.text }, { kind: "done" }])
          }
        >
          See my report
        </Button>
        <Button
          onClick={() => {
            log([{ kind: "continued" }]);
            setHandingIn(false);
          }}
        >
          Back to the interview
        </Button>
      </div>
    </>
  );
}
