import { setupClockEvents } from "../challenges/setup-question.ts";
import { snapshotsBefore } from "../first-design/keep-sheet.ts";
import type { Due, UntimedEvent, SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { withEntries } from "../sheet-entries.ts";
import type { SheetView } from "../sheet-view.ts";
import { interviewerOf } from "./choose-interviewer.ts";
import { stamp } from "./clock.ts";
import type { Command } from "./command.ts";
import { readCommand } from "./read-command.ts";

/** An interview's clock, input and output. */
export interface SessionPorts {
  /** Milliseconds since any origin; may go backward. */
  now(): number;
  /** The next line or command within `ms`, undefined when the time is up, null at the end of input. */
  nextLine(ms: number): Promise<string | Command | undefined | null>;
  /** The worksheet as it is now. */
  sheet(): SheetView;
  /** Changes the worksheet. The next call of `sheet` must return the result. */
  edit(change: (text: string) => string): void;
  /** Saves an event. Called before the event is shown. */
  keep(event: SessionEvent): void;
  /** Saves the session time, so that an interview that is stopped between two events resumes there. */
  keepClock(atMs: number): void;
  show(event: SessionEvent): void;
  /** Responds to a command that changes nothing: /time, /help and unknown words. */
  answer(command: Command, at: number): void;
  /** Called when a command had no effect. */
  idle(command: Command): void;
}

const MAX_WAIT_MS = 60_000;
/** Polling interval for an interviewer that watches the worksheet. */
const LOOK_EVERY_MS = 2000;

/**
 * Runs a session until it is done or the input ends. Session time stops during a pause and during a question
 * about a name or a starting row, and does not go backward when the clock does.
 */
export async function conductSession(session: Session, ports: SessionPorts): Promise<void> {
  const interviewer = interviewerOf(session);
  const maxWaitMs = interviewer.watchesSheet ? LOOK_EVERY_MS : MAX_WAIT_MS;
  let elapsedMs = session.at;
  let lastNow = ports.now();
  const advance = (): number => {
    const now = ports.now();
    if (!session.isClockStopped) elapsedMs += Math.max(0, now - lastNow);
    lastNow = now;
    return elapsedMs;
  };
  const emit = (untimed: UntimedEvent, at: number): void => {
    for (const next of [...snapshotsBefore(session, untimed, ports.sheet()), untimed]) {
      const event = stamp(next, at);
      if (event.kind === "placed" || event.kind === "unplaced")
        ports.edit((text) => withEntries(text, event.entries));
      ports.keep(event);
      session.apply(event);
      ports.show(event);
    }
  };
  /** Emits the timed events that are due, each with its scheduled time, and returns what comes next. */
  const catchUp = (): Due | undefined => {
    for (const event of interviewer.notice(session, ports.sheet())) emit(event, elapsedMs);
    for (;;) {
      for (const event of setupClockEvents(session, ports.sheet())) emit(event, elapsedMs);
      if (session.isClockStopped || session.isDone) return undefined;
      const due = earliest(interviewer.upcoming(session, ports.sheet(), elapsedMs));
      if (due === undefined || due.at > elapsedMs) return due;
      for (const event of due.events) emit(event, Math.max(session.at, due.at));
    }
  };
  while (!session.isDone) {
    advance();
    const due = catchUp();
    ports.keepClock(Math.round(elapsedMs));
    const waitMs = due === undefined ? Infinity : due.at - elapsedMs;
    const line = await ports.nextLine(Math.min(maxWaitMs, Math.max(0, waitMs)));
    if (line === null) {
      session.advanceTo(Math.round(advance()));
      return ports.keepClock(session.at);
    }
    const command = typeof line === "string" ? readCommand(line, session, ports.sheet()) : line;
    if (command === undefined) continue;
    const at = advance();
    const { open } = session;
    catchUp();
    // Drop the command if `catchUp` has just closed or replaced the question that it was meant for.
    if (
      ["ready", "maybe-done", "pass", "pick", "field", "change"].includes(command.kind) &&
      open !== undefined &&
      session.open?.probe !== open.probe
    )
      continue;
    if (["time", "steps", "help", "unknown"].includes(command.kind)) {
      ports.answer(command, at);
      continue;
    }
    const before = session.events.length;
    for (const event of interviewer.hear(session, command, ports.sheet(), at)) emit(event, at);
    if (session.events.length === before) ports.idle(command);
    for (const event of setupClockEvents(session, ports.sheet())) emit(event, at);
  }
}

function earliest(upcoming: readonly (Due | undefined)[]): Due | undefined {
  return upcoming.filter((due) => due !== undefined).toSorted((a, b) => a.at - b.at)[0];
}
