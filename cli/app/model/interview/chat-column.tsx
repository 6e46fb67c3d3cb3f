import { type ReactElement, useEffect, useRef } from "react";
import { changeText } from "../../../../graders/rounds/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { IconButton } from "../../controls/icon.tsx";
import { EndButton } from "../../whiteboard/interview/end-button.tsx";
import type { LiveRound } from "../../whiteboard/interview/live-round.ts";
import { RoundClock } from "../../whiteboard/interview/round-clock.tsx";
import { ModelNotice } from "../model-notice.tsx";
import { DrawingCard } from "./drawing-card.tsx";
import { MessageForm } from "./message-form.tsx";
import { useModelRound } from "./model-round-context.ts";
import { TurnStatus } from "./turn-status.tsx";
import { useChat } from "./use-chat.ts";

/** Beside the board: the conversation with the user's model, and what it has just drawn. */
export function ChatColumn({ live }: { readonly live: LiveRound }): ReactElement {
  const { id, session, drawing } = useModelRound();
  const { isPaused } = session;
  const { call, takeTurn, change, changeError } = useChat();
  const isWorking = call.progress !== undefined;
  const log = useRef<HTMLDivElement>(null);
  const hasDrawing = drawing !== undefined;
  useEffect(() => {
    log.current?.scrollTo({ top: log.current.scrollHeight });
  }, [live.turns.length, hasDrawing, isWorking]);
  const send = (text: string, onLogged: () => void): void =>
    takeTurn((model) =>
      model.tellInterviewer({ id, text, position: session.events.length }).then(onLogged),
    );
  return (
    <section className="interviewer review-column model-chat" aria-label="Interview">
      <RoundClock live={live}>
        <IconButton
          icon={isPaused ? "run" : "pause"}
          label={isPaused ? "Resume" : "Pause"}
          onClick={() => change((model) => model.pauseInterview({ id, isPaused: !isPaused }))}
        />
        <Button
          size="small"
          variant="quiet"
          onClick={() => change((model) => model.dismissInterviewer({ id }))}
        >
          Continue without the model
        </Button>
        <EndButton onEnd={() => change((model) => model.endInterview({ id }))} />
      </RoundClock>
      <div className="turns" role="log" aria-label="Conversation" tabIndex={0} ref={log}>
        {live.turns.map(({ tone, label, text }, at) => (
          <p key={at} className={tone}>
            <span className="visually-hidden">{tone === "candidate" ? "You:" : label} </span>
            {text}
          </p>
        ))}
      </div>
      <div className="chat-foot">
        {session.change && (
          <p className="twist">
            <strong>Changed requirement:</strong> {changeText(session)}
          </p>
        )}
        {drawing && (
          <DrawingCard
            drawing={drawing}
            onUndo={() => change((model) => model.undoDrawing({ id }))}
          />
        )}
        <ErrorNotice error={changeError} />
        <TurnStatus call={call} session={session} onRetry={() => takeTurn()} />
        <MessageForm session={session} canSend={!isWorking} onSend={send} />
        <ModelNotice sends="Your messages and board" />
      </div>
    </section>
  );
}
