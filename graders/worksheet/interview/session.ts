import type { Overrides } from "../definition/assumption-values.ts";
import type { Twist } from "../definition/interview-parts.ts";
import type { System } from "../definition/system.ts";
import { type PlannedSection, type SectionId, planSections } from "./plan-sections.ts";
import type { SessionEvent, SessionSetup } from "./session-event.ts";

const MINUTE_MS = 60_000;
/** The time given on returning to a section that has used up its time. */
const MIN_VISIT_MS = 2 * MINUTE_MS;

/** The visit to the current section. Times are session times in milliseconds. */
interface Visit {
  readonly from: number;
  /** Whether the clock started it, rather than a command. */
  readonly isAutomatic: boolean;
  until: number;
  isWarned: boolean;
  isOver: boolean;
}

/** The state of a session, derived only from its events. */
export class Session {
  readonly system: System;
  readonly setup: SessionSetup;
  readonly events: SessionEvent[] = [];
  readonly usedMs = new Map<SectionId, number>();
  readonly askedIn = new Map<SectionId, number>();
  readonly asked = new Set<string>();
  plan: readonly PlannedSection[];
  /** Index into the plan. */
  current = 0;
  visit: Visit;
  /** The session time of the last event, in milliseconds. */
  at = 0;
  hints = 0;
  twist: number | undefined;
  isPaused = false;
  isTimeUp = false;
  isDone = false;

  /** @param started the first event of every session */
  constructor(system: System, started: SessionEvent & { readonly kind: "started" }) {
    this.system = system;
    this.setup = started.setup;
    this.plan = started.plan;
    this.events.push(started);
    this.visit = this.#newVisit(false);
  }

  get section(): PlannedSection {
    const section = this.plan[this.current] ?? this.plan.at(-1);
    if (section === undefined) throw new Error("a plan without sections");
    return section;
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

  apply(event: SessionEvent): void {
    this.usedMs.set(this.section.id, this.usedAt(event.at));
    this.at = Math.max(this.at, event.at);
    this.events.push(event);
    switch (event.kind) {
      case "section":
        this.#enter(event.id);
        this.visit = this.#newVisit(event.timedOut === true);
        break;
      case "follow-up":
        this.asked.add(event.ask);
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
      case "done":
        this.isDone = true;
        break;
      case "started":
      case "note":
      case "question":
        break;
    }
  }

  #newVisit(isAutomatic: boolean): Visit {
    const until = this.at + Math.max(MIN_VISIT_MS, this.sectionMs - this.usedAt(this.at));
    return { from: this.at, until, isAutomatic, isWarned: false, isOver: false };
  }

  /**
   * Advancing late shrinks the remaining sections proportionally. Going back does not change the
   * plan.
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
    if (left.reduce((sum, { minutes }) => sum + minutes, 0) <= leftMinutes) return;
    this.plan = [...this.plan.slice(0, index), ...planSections(left, leftMinutes)];
  }
}
