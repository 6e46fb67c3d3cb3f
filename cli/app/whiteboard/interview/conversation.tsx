import { type ReactElement, useEffect, useReducer, useRef, useState, useEffectEvent } from "react";
import { clockText, titleOf } from "../../../../graders/rounds/index.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { LiveRound } from "./live-round.ts";
import { withCode } from "./with-code.tsx";
import { useDispatch } from "../state/use-ui.ts";

const TICK_MS = 1000;

interface Props {
  readonly live: LiveRound;
  readonly say: (line: string) => void;
}

/** Stays in view beside the board and under any tab, since the candidate draws while they talk. */
export function Conversation({ live, say }: Props): ReactElement {
  const { turns, session } = live;
  const log = useRef<HTMLDivElement>(null);
  const { ui, board } = useWhiteboard();
  const dispatch = useDispatch();
  const isTimeToTalk = session.section.id !== "highLevel" && !ui.isTracing;
  const [isTall, setTall] = useState(isTimeToTalk);
  // Work on the board needs the panels that a tall conversation covers.
  useEffect(() => setTall(false), [ui.diagram, ui.step, ui.isTracing, board.boxes.length]);
  useEffect(() => {
    if (ui.box !== undefined) setTall(false);
  }, [ui.box]);
  const onNewSection = useEffectEvent(() =>
    setTall(isTimeToTalk && (isTall || !session.visit.isAutomatic)),
  );
  useEffect(() => onNewSection(), [session.section.id]);
  useEffect(() => {
    // Otherwise a click on the selected box would not bring its panel back.
    if (isTall) dispatch.deselectBox();
  }, [isTall, dispatch]);
  useEffect(() => {
    log.current?.scrollTo({ top: log.current.scrollHeight });
  }, [turns.length, isTall]);
  return (
    <section className={isTall ? "conversation tall" : "conversation"} aria-label="Interview">
      <header>
        <Clock live={live} />
        <button type="button" onClick={() => setTall(!isTall)}>
          {isTall ? "Show tabs" : "Enlarge"}
        </button>
      </header>
      <div className="turns" role="log" aria-label="Conversation" tabIndex={0} ref={log}>
        {turns.map(({ tone, label, text }, at) => (
          <p key={at} className={tone}>
            {label !== "" && label !== "Interviewer:" && <strong>{label} </strong>}
            {withCode(text)}
          </p>
        ))}
      </div>
      {session.isAssisted ? (
        <p className="soft">
          Answer in your assistant's chat. Undo takes back a drawing that is not what you said.
        </p>
      ) : (
        <Controls live={live} say={say} onSend={() => isTimeToTalk && setTall(true)} />
      )}
    </section>
  );
}

function Controls({
  live: { session },
  say,
  onSend,
}: Props & { readonly onSend: () => void }): ReactElement {
  const [draft, setDraft] = useState("");
  const commands = {
    Ready: "ready",
    Hint: "hint",
    Pass: "pass",
    [session.isPaused ? "Resume" : "Pause"]: "pause",
  };
  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (draft.trim() !== "") say(draft.trim());
          setDraft("");
          onSend();
        }}
      >
        <input
          type="text"
          aria-label="Say something"
          placeholder="Say something"
          enterKeyHint="send"
          autoComplete="off"
          value={draft}
          onChange={({ target }) => setDraft(target.value)}
        />
        <button type="submit">Send</button>
      </form>
      <div className="row">
        {Object.entries(commands).map(([label, line]) => (
          <button
            key={line}
            type="button"
            className={line === "ready" ? "primary" : ""}
            onClick={() => say(line)}
          >
            {label}
          </button>
        ))}
        <button type="button" onClick={() => confirm("End the interview?") && say("/done")}>
          End
        </button>
      </div>
    </>
  );
}

function Clock({ live }: Pick<Props, "live">): ReactElement {
  const [, tick] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const timer = setInterval(tick, TICK_MS);
    return () => clearInterval(timer);
  }, []);
  const { section, visit, totalMs, isAssisted } = live.session;
  const leftMs = (isAssisted ? totalMs : visit.until) - live.elapsedMs;
  return (
    <p className="clock" role="timer">
      <strong>{isAssisted ? "Interview" : titleOf(section.id)}</strong>{" "}
      {leftMs < 0 ? "is over" : `${clockText(leftMs)} left`}
      <span className="soft">
        {clockText(live.elapsedMs)} of {clockText(totalMs)}
      </span>
    </p>
  );
}
