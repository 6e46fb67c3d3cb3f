import type { System } from "../../../../graders/designs/index.ts";
import {
  assistedTime,
  candidateText,
  type Command,
  conductSession,
  type Floor,
  floorOf,
  idleReply,
  type Session,
  type SessionEvent,
  type SheetView,
  type Speech,
  speechFor,
  viewSheet,
  resumeSession,
} from "../../../../graders/rounds/index.ts";

/** Debounce: the interviewer sees an edit only after this long without another. */
const DEBOUNCE_MS = 6000;
/** Interviewer messages at most this far apart are shown together. */
const MESSAGE_GROUP_MS = 1000;
const QUESTIONS: readonly SessionEvent["kind"][] = ["probe", "figure", "follow-up", "handover"];

export interface Turn extends Omit<Speech, "tone"> {
  readonly tone: Speech["tone"] | "candidate" | "outcome";
}

/** The whiteboard's callbacks for a mock interview. */
interface Board {
  readonly onChange: (event?: SessionEvent) => void;
  /** Edits the worksheet, and returns its new text. */
  readonly edit: (change: (text: string) => string) => string;
}

/** Where the session time is kept between page loads. */
export interface SavedClock {
  readonly atMs: number;
  readonly keep: (atMs: number) => void;
}

// oxlint-disable-next-line no-restricted-properties -- the clock of a round that the page leads
const now = (): number => performance.now();
// oxlint-disable-next-line no-restricted-properties, no-restricted-globals -- an assistant's round is timed by `kata mcp`
const epochMs = (): number => Date.now();

/** A mock interview in the browser. It runs the CLI's interviewer with the page's clock, input and worksheet. */
export class LiveRound {
  readonly session: Session;
  readonly turns: Turn[] = [];
  readonly #keep: (events: readonly SessionEvent[]) => void;
  readonly #clock: SavedClock;
  readonly #commands: Command[] = [];
  /** Indexes into `turns`: the first message currently shown, the last question, and the last heading. */
  readonly #marks = { line: 0, question: 0, heading: 0 };
  #spokeAt = 0;
  #view: SheetView = viewSheet("");
  #edit = { text: "", at: -Infinity };
  #editedAtMs = 0;
  #lastEventAt = now();
  #wake = (): void => {};
  #onFollow = (): void => {};
  #isStopped = false;
  #isPausedForModel = false;

  /** Restores an interview by replaying `events`. `keep` is called with the whole log after each new event. */
  constructor(
    system: System,
    events: readonly SessionEvent[],
    keep: (events: readonly SessionEvent[]) => void,
    clock: SavedClock = { atMs: 0, keep: () => {} },
  ) {
    const [started, second] = events;
    if (started?.kind !== "started") throw new Error("this is not the log of a mock interview");
    this.#keep = keep;
    this.#clock = clock;
    this.session = resumeSession(system, [started]);
    if (second?.kind !== "handover") this.#hear(started);
    this.follow(events);
    if (!this.session.isDone) this.session.advanceTo(clock.atMs);
  }

  get elapsedMs(): number {
    const { at, isClockStopped, isDone, isAssisted } = this.session;
    if (isAssisted) return assistedTime(this.session, epochMs());
    return at + (isClockStopped || isDone ? 0 : now() - this.#lastEventAt);
  }

  get floor(): Floor {
    return floorOf(this.session, this.#view);
  }

  /** The ID of the challenge, or other entry of Review, that the candidate is to answer on the board. */
  get posedEntry(): string | undefined {
    const { open, isDone, isPaused, isAssisted } = this.session;
    const isHidden = isPaused && !this.#isPausedForModel;
    if (open?.probe.entry === undefined || isDone || isHidden || isAssisted) return undefined;
    return this.floor.awaited.kind === "sheet" ? open.probe.entry : undefined;
  }

  /** The interviewer's latest messages, preceded by the question or section heading that they belong to. */
  get line(): Turn[] {
    const { open, followUp, isAssisted, isTesting } = this.session;
    const { line, question, heading } = this.#marks;
    const topic = (open ?? followUp) === undefined ? (isTesting ? line : heading) : question;
    const before = topic < line && !isAssisted ? this.turns.slice(topic, topic + 1) : [];
    let turns = [...before, ...this.turns.slice(line)];
    if (open !== undefined && this.posedEntry !== undefined) {
      // Omit the question's details: the challenge card shows what breaks, and updates as the candidate edits.
      const { ask, figure = "", scene = "Let's clear something up." } = open.probe;
      turns = turns.map((it) => ({
        ...it,
        text: it.text === ask ? scene : it.text.replace(figure, ""),
      }));
    }
    // Drop the label of a heading, because the timer already shows the section's name.
    return turns.map((turn) => (turn.tone === "heading" ? { ...turn, label: "" } : turn));
  }

  /** Applies the new events of a log that was written elsewhere. */
  follow(log: readonly SessionEvent[]): void {
    const { session } = this;
    for (const event of log.slice(session.events.length)) {
      session.apply(event);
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
    this.#lastEventAt = now();
    await conductSession(session, {
      now,
      nextLine: (ms) => this.#nextLine(ms, signal),
      sheet: () => ({ ...this.#look(), editedAtMs: this.#editedAtMs }),
      edit: (change) => {
        this.#view = viewSheet(edit(change));
        this.#edit = { text: this.#view.text, at: -Infinity };
      },
      keep: (event) => this.#keep([...session.events, event]),
      keepClock: (atMs) => {
        if (!this.#isStopped) this.#clock.keep(atMs);
      },
      show: (event) => {
        this.#lastEventAt = now();
        this.#hear(event);
        onChange(event);
      },
      // No-op: only the terminal has commands that just print a response.
      answer: () => {},
      idle: (command) => {
        this.#marks.line = this.turns.length;
        this.turns.push({ tone: "quiet", label: "", text: idleReply(command) });
        onChange();
      },
    });
  }

  send(command: Command): void {
    this.#commands.push(command);
    this.#spokeAt = -Infinity;
    this.#edit.at = -Infinity;
    this.#wake();
  }

  /** Pauses the interview for the AI model. Unlike a pause by the candidate, the challenge stays on the board. */
  pauseForModel(): void {
    this.#isPausedForModel = true;
    this.send({ kind: "pause" });
  }

  setSheet(text: string): void {
    // Skip the debounce during a challenge, where each edit is an answer and the first answer is scored.
    const isAnswer = this.posedEntry !== undefined;
    this.#edit = { text, at: isAnswer || this.#view.text === "" ? -Infinity : now() };
    if (isAnswer) this.#wake();
  }

  /** Keeps the interviewer from moving on while the candidate works on a change that it cannot see yet. */
  noteEdit(): void {
    this.#editedAtMs = this.elapsedMs;
  }

  /** Adds the final worksheet to the log of a finished interview. */
  handIn(text: string): void {
    const { session } = this;
    session.apply({ kind: "snapshot", of: "final", text, at: session.at });
    this.#keep(session.events);
  }

  /** Stops kata's own interviewer, and hands the interview over to the user's AI model. */
  handToModel(): void {
    const at = Math.round(this.elapsedMs);
    this.stop();
    this.session.apply({ kind: "handover", to: "assistant", isInApp: true, at });
    this.#keep(this.session.events);
  }

  stop(): void {
    this.#isStopped = true;
    this.#wake();
  }

  #look(): SheetView {
    const { text, at } = this.#edit;
    if (text !== this.#view.text && now() - at >= DEBOUNCE_MS) this.#view = viewSheet(text);
    return this.#view;
  }

  async #nextLine(ms: number, signal: AbortSignal): Promise<Command | undefined | null> {
    if (this.#commands.length === 0) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        setTimeout(resolve, ms);
      });
    }
    return this.#isStopped || signal.aborted ? null : this.#commands.shift();
  }

  #hear(event: SessionEvent): void {
    const { session, turns } = this;
    const { isAssisted } = session;
    if (event.kind === "continued") this.#isPausedForModel = false;
    const said = event.kind === "question" && !isAssisted ? event.text : candidateText(event);
    if (said !== "") {
      turns.push({ tone: "candidate", label: "", text: said });
      // If an assistant recorded the candidate's words, keep them visible so that the candidate can check them.
      this.#marks.line = turns.length - Number(isAssisted);
    }
    const speech = speechFor(session, event);
    if (speech.length === 0) return;
    if (!isAssisted && event.at - this.#spokeAt > MESSAGE_GROUP_MS) this.#marks.line = turns.length;
    this.#spokeAt = event.at;
    // Style the last question's result differently, to set it apart from the next question.
    const isOutcome = event.kind === "closed" || event.kind === "result";
    for (const it of speech) turns.push(isOutcome ? { ...it, tone: "outcome" } : it);
    const isNextPart = event.kind === "remark" && event.isQuestion === true;
    if (QUESTIONS.includes(event.kind) || isNextPart) this.#marks.question = turns.length - 1;
    if (speech.at(-1)?.tone === "heading") this.#marks.heading = turns.length - 1;
  }
}
