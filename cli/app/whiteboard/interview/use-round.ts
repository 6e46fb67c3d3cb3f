import { createContext, type ReactNode, useEffect, useEffectEvent, useReducer } from "react";
import { completeSheet } from "../../../../graders/rounds/design/grade-round.ts";
import type { SessionEvent } from "../../../../graders/rounds/design/session-event.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import type { LiveRound } from "./live-round.ts";

export interface RoundProps {
  /** Undefined outside a round. */
  readonly live?: LiveRound | undefined;
  /** The content of the Interview tab, for a page that starts and reports its rounds there. */
  readonly interviewTab?: ReactNode;
}

export interface Round extends RoundProps {
  readonly say: (line: string) => void;
}

export const RoundContext = createContext<Round | undefined>(undefined);

/** Ties an interview to the board: it sees the sheet, points at boxes, and hides the figures. */
export function useRound({ sheet, setUi }: Whiteboard, { live, interviewTab }: RoundProps): Round {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const onChange = useEffectEvent((event?: SessionEvent): void => {
    redraw();
    if (live === undefined || event === undefined) return;
    const { session } = live;
    const { open } = session;
    setUi({
      highlight:
        open === undefined || open.isPredicting || session.isDone ? undefined : open.probe.boxes[0],
    });
    if (event.kind === "spoken") sheet.edit((text) => completeSheet(session, text));
    if (event.kind !== "done") return;
    live.handIn(completeSheet(session, sheet.text));
    setUi({ isRunLocked: false, tab: "interview" });
  });
  useEffect(() => live?.setSheet(sheet.text), [live, sheet.text]);
  useEffect(() => {
    const isOn = live !== undefined && !live.session.isDone;
    setUi({
      isRunLocked: isOn,
      ...(isOn && { isRunning: false, isRevealed: false, scenario: {}, tab: "requests" }),
    });
    if (isOn) void live.run(onChange);
    return () => live?.stop();
  }, [live, setUi]);
  return {
    live,
    interviewTab,
    say(line) {
      live?.say(line);
      redraw();
    },
  };
}
