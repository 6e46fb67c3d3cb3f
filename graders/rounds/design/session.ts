import type { Overrides } from "../../designs/problem/assumption-values.ts";
import { followUpKey } from "../../designs/problem/follow-up-key.ts";
import type { Twist } from "../../designs/problem/interview-parts.ts";
import type { System } from "../../designs/problem/system.ts";
import { isAnswer } from "./at-a-loss.ts";
import { withPassage } from "./changed-passage.ts";
import { type PlannedSection, type SectionId, planSections } from "./plan-sections.ts";
import type { OpenProbe } from "./probes/probe.ts";
import { rewind } from "./rewind.ts";
import type { Drawing, SessionEvent, SessionSetup, Snapshot } from "./session-event.ts";
import type { SpokenAnswer } from "./spoken-answers.ts";
import { newVisit, type Visit } from "./visit.ts";

const MINUTE_MS = 60_000;
/** How long the next question waits after a follow-up: while it is unanswered, and after each line of the answer. */
const FLOOR_MS = { unanswered: 150_000, answered: 20_000 };

/** The state of a session, derived from its events and its clock. */
export class Session {
  readonly system: System;
  readonly setup: SessionSetup;
  readonly events: SessionEvent[] = [];
  readonly usedMs = new Map<SectionId, number>();
  readonly askedIn = new Map<SectionId, number>();
  /** The question and the key of each follow-up so far. */
  readonly asked = new Set<string>();
  /** The keys of the probes already asked, which are not repeated. */
  readonly probed = new Set<string>();
  readonly spoken = new Map<string, SpokenAnswer>();
  readonly snapshots = new Map<Snapshot, string>();
  /** The assistant's edits that have not been undone, oldest first. */
  readonly drawings: Drawing[] = [];
  /** The number of the last probe or follow-up, counting from 1. */
  questionNumber = 0;
  open: OpenProbe | undefined;
  /** The last follow-up, until something else is asked. */
  followUp:
    | Readonly<{ listenFor: readonly string[]; hints: number; isAnswered: boolean }>
    | undefined;
  /** No question is asked automatically before this session time. */
  busyUntil = 0;
  plan: readonly PlannedSection[];
  /** Index into the plan. */
  current = 0;
  visit: Visit;
  /** The session time of the last event, or at which the clock was last stopped, in milliseconds. */
  at = 0;
  hints = 0;
  twist: number | undefined;
  /** Whether the user's assistant currently leads the interview. */
  isAssisted = false;
  /** Whether that assistant is the user's model in the app, where kata records both sides. */
  isInApp = false;
  isPaused = false;
  /** Whether a question about a name or a starting row is open. */
  isAskingSetup = false;
  isTimeUp = false;
  isDone = false;

  /** @param started the first event of every session */
  constructor(system: System, started: SessionEvent & { readonly kind: "started" }) {
    this.system = system;
    this.setup = started.setup;
    this.plan = started.plan;
    this.events.push(started);
    this.visit = newVisit(0, this.sectionMs, false);
  }

  get section(): PlannedSection {
    const section = this.plan[this.current] ?? this.plan.at(-1);
    if (section === undefined) throw new Error("a plan without sections");
    return section;
  }

  /** Whether kata is the interviewer, who reacts to the design. Otherwise it follows a script. */
  get isReactive(): boolean {
    return this.setup.role === "solo";
  }

  /** Whether it is the time to pose the challenges. */
  get isTesting(): boolean {
    return this.isReactive && ["deepDive", "bottlenecks"].includes(this.section.id);
  }

  /**
   * Whether the scope is agreed. Until then, the requests and estimates are hidden, since they would reveal it. True
   * after a handover, since an assistant decides for itself when to reveal them.
   */
  get isScopeAgreed(): boolean {
    const ends = ["section", "handover", "twist", "done"];
    return !this.isReactive || this.events.some(({ kind }) => ends.includes(kind));
  }

  get isClockStopped(): boolean {
    return this.isPaused || this.isAskingSetup;
  }

  get isInLastSection(): boolean {
    return this.current === this.plan.length - 1;
  }

  /** The change in requirements, once it has been announced. */
  get change(): Twist | undefined {
    return this.twist === undefined ? undefined : this.system.twists[this.twist];
  }

  /** The assumptions that currently differ from the definition's. */
  get overrides(): Overrides {
    return { ...this.setup.overrides, ...this.change?.set };
  }

  get totalMs(): number {
    return this.setup.minutes * MINUTE_MS;
  }

  /** Milliseconds spent in the current section, as of a session time. */
  usedAt(at: number): number {
    return (this.usedMs.get(this.section.id) ?? 0) + Math.max(0, at - this.at);
  }

  get sectionMs(): number {
    return this.section.minutes * MINUTE_MS;
  }

  /** Lets time pass in the current section, up to a session time. It never goes backward. */
  advanceTo(atMs: number): void {
    this.usedMs.set(this.section.id, this.usedAt(atMs));
    this.at = Math.max(this.at, atMs);
  }

  apply(event: SessionEvent): void {
    if (event.kind === "rewound") this.#rewind();
    this.advanceTo(event.at);
    this.events.push(event);
    this.#converse(event);
    switch (event.kind) {
      case "section":
        this.#enter(event.id);
        this.visit = newVisit(this.at, this.sectionMs - this.usedAt(this.at), !!event.timedOut);
        break;
      case "follow-up":
        this.asked.add(event.ask).add(followUpKey(event));
        this.askedIn.set(this.section.id, (this.askedIn.get(this.section.id) ?? 0) + 1);
        break;
      case "hint":
        this.hints += 1;
        break;
      case "twist":
        this.twist = event.index;
        break;
      case "section-ending":
        this.visit.isWarned = true;
        break;
      case "extended":
        this.visit.until = Math.max(this.visit.until, this.at) + event.byMs;
        this.visit.isWarned = false;
        this.visit.isOver = false;
        break;
      case "section-over":
        this.visit.isOver = true;
        break;
      case "time-up":
        this.isTimeUp = true;
        break;
      case "paused":
      case "continued":
        this.isPaused = event.kind === "paused";
        break;
      case "setup-question":
        this.isAskingSetup = event.isOpen;
        break;
      case "handover":
        this.isAssisted = event.to === "assistant";
        this.isInApp = event.isInApp === true;
        break;
      case "drawn":
        this.drawings.push(event);
        break;
      case "undone":
        this.drawings.pop();
        break;
      case "done":
        this.isDone = true;
        break;
      default:
        break;
    }
  }

  /** Derives the whole state again, from the events that still count. */
  #rewind(): void {
    const [started, ...rest] = rewind(this.events) ?? [];
    if (started?.kind !== "started") return;
    Object.assign(this, new Session(this.system, started));
    for (const event of rest) this.apply(event);
  }

  /** Tracks whose turn it is, and about what. */
  #converse(event: SessionEvent): void {
    const { open, followUp, at } = this;
    if (event.kind === "probe" || event.kind === "follow-up") this.questionNumber += 1;
    switch (event.kind) {
      case "probe":
        // Ask an interrupted entry again later.
        if (open?.probe.entry !== undefined) this.probed.delete(open.probe.key);
        this.open = {
          probe: event.probe,
          activeAt: at,
          isPredicting: event.probe.figure !== undefined,
          answers: 0,
          isAnswered: false,
        };
        this.probed.add(event.probe.key);
        this.#setFollowUp(undefined);
        break;
      case "figure":
        if (open !== undefined)
          this.open = { ...open, activeAt: at, isPredicting: false, answers: 0, isAnswered: false };
        break;
      case "closed":
        if (open === undefined) this.#setFollowUp(undefined);
        this.open = undefined;
        break;
      case "follow-up":
        this.#setFollowUp({ listenFor: event.listenFor, hints: 0, isAnswered: false });
        break;
      case "note":
      case "turn":
        if (event.kind === "turn" && !this.#answersOpenQuestion(event)) break;
        if (open !== undefined) {
          const isAnswered = open.isAnswered || isAnswer(event);
          this.open = { ...open, activeAt: at, answers: open.answers + 1, isAnswered };
        }
        if (followUp !== undefined) this.#setFollowUp({ ...followUp, isAnswered: true });
        break;
      case "question":
        if (open !== undefined) this.open = { ...open, activeAt: at };
        break;
      case "hint":
        if (open !== undefined) this.open = { ...open, activeAt: at };
        if (followUp !== undefined) this.#setFollowUp({ ...followUp, hints: followUp.hints + 1 });
        break;
      case "section":
        // While an assistant leads, a section change only affects the clock.
        if (this.isAssisted) break;
        if (open?.probe.topic === "estimate") this.open = undefined;
        this.#setFollowUp(undefined);
        break;
      case "twist":
        // Ask an interrupted challenge again later.
        if (open?.probe.entry !== undefined) this.probed.delete(open.probe.key);
        this.open = undefined;
        this.#setFollowUp(undefined);
        break;
      case "spoken":
        this.spoken.set(`${event.answer.part}.${event.answer.id}`, event.answer);
        break;
      case "snapshot":
        this.snapshots.set(event.of, withPassage(this.snapshots.get(event.of) ?? "", event));
        if (open !== undefined) this.open = { ...open, activeAt: at };
        break;
      default:
        break;
    }
  }

  #answersOpenQuestion(turn: SessionEvent & { readonly kind: "turn" }): boolean {
    const { speaker, question = this.questionNumber } = turn;
    // A turn during a pause, such as a request for a break, is not an answer.
    return speaker === "candidate" && question === this.questionNumber && !this.isPaused;
  }

  #setFollowUp(followUp: Session["followUp"]): void {
    this.followUp = followUp;
    this.busyUntil =
      this.at +
      (followUp === undefined ? 0 : FLOOR_MS[followUp.isAnswered ? "answered" : "unanswered"]);
  }

  /**
   * Enters a section. Moving forward late shrinks the remaining sections proportionally. Entering the high-level
   * design or the deep dive early spreads the saved time over them. Going back does not change the plan.
   */
  #enter(id: SectionId): void {
    const index = this.plan.findIndex((section) => section.id === id);
    if (index === -1) return;
    const isForward = index > this.current;
    this.current = index;
    if (!isForward) return;
    const left = this.plan.slice(index);
    // Time spent in these sections before going back counts toward their minutes.
    const spentMs = left.reduce((sum, section) => sum + (this.usedMs.get(section.id) ?? 0), 0);
    const leftMinutes = Math.max(0, Math.floor((this.totalMs - this.at + spentMs) / MINUTE_MS));
    const isEnough = left.reduce((sum, { minutes }) => sum + minutes, 0) <= leftMinutes;
    if (isEnough && !(this.isReactive && (id === "highLevel" || id === "deepDive"))) return;
    this.plan = [...this.plan.slice(0, index), ...planSections(left, leftMinutes)];
  }
}
