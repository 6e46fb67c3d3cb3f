import { type ReactElement, type ReactNode, useEffect, useReducer } from "react";
import { clockText, type Command, titleOf } from "../../../../graders/rounds/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { IconButton } from "../../controls/icon.tsx";
import { EndButton } from "./end-button.tsx";
import type { LiveRound } from "./live-round.ts";

const TICK_MS = 1000;

interface Props {
  readonly live: LiveRound;
  /** Extra buttons, shown before the End button. */
  readonly children: ReactNode;
}

/** The remaining time, with buttons to pause, add time, change section and end the interview. */
export function RoundClock({ live, children }: Props): ReactElement {
  const [, tick] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const timer = setInterval(tick, TICK_MS);
    return () => clearInterval(timer);
  }, []);
  const { section, visit, totalMs, isAssisted, isPaused, isInLastSection } = live.session;
  const send = (command: Command): void => live.send(command);
  const leftMs = (isAssisted ? totalMs : visit.until) - live.elapsedMs;
  return (
    <header>
      <p role="timer">
        <strong>{isAssisted ? "Interview" : titleOf(section.id)}</strong>{" "}
        {leftMs < 0 ? "is over" : `${clockText(leftMs)} left`}
        <span className="soft">
          {clockText(live.elapsedMs)} of {clockText(totalMs)}
          {live.session.isAskingSetup && ", stopped for names and starting rows"}
        </span>
      </p>
      {!isAssisted && (
        <div className="row">
          <IconButton icon="back" label="Previous section" onClick={() => send({ kind: "back" })} />
          <IconButton
            icon={isPaused ? "run" : "pause"}
            label={isPaused ? "Resume" : "Pause"}
            onClick={() => send({ kind: "pause" })}
          />
          {!isInLastSection && (
            <IconButton
              icon="forward"
              label="Next section"
              onClick={() => send({ kind: "next" })}
            />
          )}
          <Button size="small" variant="quiet" onClick={() => send({ kind: "more" })}>
            +2 min
          </Button>
        </div>
      )}
      <div className="row">
        {children}
        {!isAssisted && <EndButton onEnd={() => send({ kind: "done" })} />}
      </div>
    </header>
  );
}
