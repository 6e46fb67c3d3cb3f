import { type ReactElement, useEffect, useRef, useState } from "react";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import type { LiveRound, Turn } from "./live-round.ts";
import { Reply } from "./reply.tsx";
import { RoundClock } from "./round-clock.tsx";
import type { Round } from "./use-round.ts";

interface Props extends Pick<Round, "send"> {
  readonly live: LiveRound;
}

/** Below the board in every stage: the clock, what the interviewer has just said, and the way to answer it. */
export function InterviewerBar({ live, send }: Props): ReactElement {
  const [showsAll, setShowsAll] = useState(false);
  const log = useRef<HTMLDivElement>(null);
  const line = useRef<HTMLDivElement>(null);
  const { turns, session } = live;
  useEffect(() => {
    log.current?.scrollTo({ top: log.current.scrollHeight });
    // Scroll to the start of the newest message.
    const newest = line.current?.querySelector<HTMLElement>("p:last-child");
    line.current?.scrollTo({ top: newest?.offsetTop ?? 0 });
  }, [turns.length, showsAll]);
  return (
    <section className="interviewer" aria-label="Interview">
      <RoundClock live={live} send={send}>
        <Button
          size="small"
          variant="quiet"
          aria-pressed={showsAll}
          onClick={() => setShowsAll(!showsAll)}
        >
          Conversation
        </Button>
      </RoundClock>
      {showsAll && (
        <div
          className="turns floats"
          role="region"
          aria-label="Conversation"
          tabIndex={0}
          ref={log}
        >
          {turns.map(turnView)}
        </div>
      )}
      <div className="line" role="status" aria-label="Interviewer" tabIndex={0} ref={line}>
        {live.line.map(turnView)}
      </div>
      {session.isAssisted ? (
        <p className="soft">
          Answer in your assistant&apos;s chat. If a drawing is not what you said, tell it. A
          correction costs you nothing.
        </p>
      ) : (
        !session.isPaused && <Reply live={live} send={send} />
      )}
    </section>
  );
}

function turnView({ tone, label, text }: Turn, at: number): ReactElement {
  return (
    <p key={at} className={tone}>
      {label !== "" && label !== "Interviewer:" && <strong>{label} </strong>}
      {withCode(text)}
    </p>
  );
}
