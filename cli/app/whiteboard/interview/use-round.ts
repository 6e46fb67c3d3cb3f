import { createContext, useEffect, useEffectEvent, useMemo, useReducer, useState } from "react";
import { parseWorksheet } from "../../../../graders/worksheet/document/parse-worksheet.ts";
import { completeSheet } from "../../../../graders/worksheet/interview/grade-round.ts";
import { roundSheet } from "../../../../graders/worksheet/interview/round-sheet.ts";
import type {
  SessionEvent,
  SessionSetup,
} from "../../../../graders/worksheet/interview/session-event.ts";
import { startSession } from "../../../../graders/worksheet/interview/start-session.ts";
import { PAGE } from "../../single-file/page.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import { LiveRound } from "./live-round.ts";
import { keepRound, readRound } from "../../single-file/round-store.ts";

const SEEDS = 100_000;

export interface Round {
  /** Undefined before a round. One that has ended stays, for its report. */
  readonly live: LiveRound | undefined;
  readonly start: (choices: Pick<SessionSetup, "level" | "minutes">) => void;
  readonly say: (line: string) => void;
  readonly close: () => void;
}

export const RoundContext = createContext<Round | undefined>(undefined);

/** Ties an interview to the board: it sees the sheet, points at boxes, and switches Run off. */
export function useRound({ sheet, setUi }: Whiteboard): Round {
  const stated = useMemo(() => parseWorksheet(sheet.text).front?.version, [sheet.text]);
  const version = stated ?? PAGE.system.version;
  const stored = (): LiveRound | undefined =>
    PAGE.audience === "candidate" ? roundFrom(readRound(version)) : undefined;
  const [live, setLive] = useState(stored);
  const [seenVersion, setSeenVersion] = useState(version);
  // Opening the draft of an earlier version brings its round back.
  if (version !== seenVersion) {
    setSeenVersion(version);
    if (live === undefined) setLive(stored());
  }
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
    session.apply({
      kind: "snapshot",
      of: "final",
      text: completeSheet(session, sheet.text),
      at: event.at,
    });
    keepRound(session.system.version, session.events);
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
    start(choices) {
      if (
        sheet.text !== PAGE.markdown &&
        !confirm("A round starts from a blank sheet. Discard what is here?")
      )
        return;
      const seed = (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % SEEDS;
      const overrides = parseWorksheet(PAGE.markdown).front?.set ?? {};
      const { events } = startSession(PAGE.system, { ...choices, role: "solo", seed, overrides });
      sheet.open(roundSheet(PAGE.system, PAGE.markdown));
      keepRound(PAGE.system.version, events);
      setLive(roundFrom(events));
    },
    say(line) {
      live?.say(line);
      redraw();
    },
    close() {
      keepRound(live?.session.system.version ?? version, []);
      setLive(undefined);
    },
  };
}

function roundFrom([started, ...rest]: readonly SessionEvent[]): LiveRound | undefined {
  try {
    return started?.kind === "started" ? new LiveRound(started, rest) : undefined;
  } catch {
    return undefined; // A damaged round must not keep the board from opening.
  }
}
