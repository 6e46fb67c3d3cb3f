import type { System } from "../../../../graders/designs/index.ts";
import {
  assistedTime,
  candidateText,
  conductSession,
  idleReply,
  type Session,
  type SessionEvent,
  type SheetView,
  type Speech,
  speechFor,
  timeText,
  viewSheet,
  resumeSession,
} from "../../../../graders/rounds/index.ts";

/** The interviewer does not look at a design in the middle of an edit. */
const SETTLE_MS = 6000;
const HELP =
  "Type what you would say aloud, or use the buttons. You can also type undo, next, back, more, skip, twist or /done.";

export interface Turn extends Omit<Speech, "tone"> {
  readonly tone: Speech["tone"] | "candidate";
}

/** The whiteboard that a round runs on. */
interface Board {
  readonly onChange: (event?: SessionEvent) => void;
  /** Changes the sheet, and returns its new text. */
  readonly edit: (change: (text: string) => string) => string;
}

// oxlint-disable-next-line no-restricted-properties -- the clock of a round that the page leads
const now = (): number => performance.now();
// oxlint-disable-next-line no-restricted-properties, no-restricted-globals -- an assistant's round is timed by `kata mcp`
const epochMs = (): number => Date.now();

/** An interview in the page. The terminal's interviewer runs it, through the page's clock, input and sheet. */
export class LiveRound {
  readonly session: Session;
  readonly turns: Turn[] = [];
  readonly #keep: (events: readonly SessionEvent[]) => void;
  readonly #typed: string[] = [];
  #view: SheetView = viewSheet("");
  #edit = { text: "", at: -Infinity };
  #lastEventAt = now();
  #wake = (): void => {};
  #onFollow = (): void => {};
  #isStopped = false;

  /** Replays what has happened so far. @param keep receives the whole log after each new event */
  constructor(
    system: System,
    events: readonly SessionEvent[],
    keep: (events: readonly SessionEvent[]) => void,
  ) {
    const [started, second] = events;
    if (started?.kind !== "started") throw new Error("this is not the log of a round");
    this.#keep = keep;
    this.session = resumeSession(system, [started]);
    this.turns.push({ tone: "spoken", label: "The task:", text: system.prompt });
    if (second?.kind !== "handover") this.turns.push(...speechFor(this.session, started));
    this.follow(events);
  }

  get elapsedMs(): number {
    const { at, isPaused, isDone, isAssisted } = this.session;
    if (isAssisted) return assistedTime(this.session, epochMs());
    return at + (isPaused || isDone ? 0 : now() - this.#lastEventAt);
  }

  /** Catches up with a log that was written elsewhere. */
  follow(log: readonly SessionEvent[]): void {
    const { session } = this;
    for (const event of log.slice(session.events.length)) {
      session.apply(event);
      const said =
        event.kind === "question" && !session.isAssisted ? event.text : candidateText(event);
      if (said !== "") this.#add("candidate", said);
      this.#hear(event);
    }
    this.#onFollow();
  }

  /**
   * Runs until the interview ends, `stop` is called or `signal` aborts. After an abort, it can run again.
   * While an assistant leads, it only reports changes.
   */
  async run({ onChange, edit }: Board, signal: AbortSignal): Promise<void> {
    const { session } = this;
    this.#onFollow = onChange;
    if (session.isAssisted) return;
    signal.addEventListener("abort", () => this.#wake());
    const reply = (text: string): void => {
      this.#add("quiet", text);
      onChange();
    };
    await conductSession(session, {
      now,
      nextLine: (ms) => this.#nextLine(ms, signal),
      sheet: () => this.#look(),
      edit: (change) => {
        this.#view = viewSheet(edit(change));
        this.#edit = { text: this.#view.text, at: -Infinity };
      },
      keep: (event) => this.#keep([...session.events, event]),
      show: (event) => {
        this.#lastEventAt = now();
        this.#hear(event);
        onChange(event);
      },
      answer: ({ kind }, at) => reply(kind === "time" ? timeText(session, at) : HELP),
      idle: (command) => reply(idleReply(command)),
    });
  }

  say(line: string): void {
    this.#add("candidate", line);
    this.#typed.push(line);
    this.#edit.at = -Infinity;
    this.#wake();
  }

  setSheet(text: string): void {
    this.#edit = { text, at: this.#view.text === "" ? -Infinity : now() };
  }

  /** Adds the sheet to the log of an interview that has ended. */
  handIn(text: string): void {
    const { session } = this;
    session.apply({ kind: "snapshot", of: "final", text, at: session.at });
    this.#keep(session.events);
  }

  stop(): void {
    this.#isStopped = true;
    this.#wake();
  }

  #look(): SheetView {
    const { text, at } = this.#edit;
    if (text !== this.#view.text && now() - at >= SETTLE_MS) this.#view = viewSheet(text);
    return this.#view;
  }

  async #nextLine(ms: number, signal: AbortSignal): Promise<string | undefined | null> {
    if (this.#typed.length === 0) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        setTimeout(resolve, ms);
      });
    }
    return this.#isStopped || signal.aborted ? null : this.#typed.shift();
  }

  #hear(event: SessionEvent): void {
    // The page shows a question's options as buttons.
    const shown =
      event.kind === "probe" ? { ...event, probe: { ...event.probe, options: [] } } : event;
    this.turns.push(...speechFor(this.session, shown));
  }

  #add(tone: Turn["tone"], text: string): void {
    this.turns.push({ tone, label: "", text });
  }
}
