import type { PlanDay } from "./plan-schema.ts";

/** How long the steps take that have no estimate of their own. docs/reference/progress.md gives the basis. */
export const STEP_MINUTES = {
  sketch: 5,
  worksheet: 40,
  "walk-through": 25,
  round: 45,
  serve: 20,
  cards: 5,
} as const;

/** One thing to do on a day. */
export interface PlanItem {
  /**
   * `mock` is a round in a format, on any task (`coding`) or on one (`coding/lru-cache`). `round` is a design
   * round on one system, and `scaling` the 45-minute round of a system kata. The slug of `drills` is their date.
   */
  readonly kind:
    | "lesson"
    | "kata"
    | "sketch"
    | "worksheet"
    | "walk-through"
    | "drills"
    | "cards"
    | "mock"
    | "round"
    | "scaling"
    | "level"
    | "serve";
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  /** The command that opens it in the terminal. */
  readonly command: string;
  /** For design work, the command that opens it on the board. */
  readonly board?: string;
  /** Optional work: it does not count toward the day's minutes, and never moves to a later day. */
  readonly extra?: boolean;
  /** It is an extra because the user chose so. */
  readonly isSkipped?: boolean;
  /** It is an extra because the days before the interview have no room for it. */
  readonly isLeftOut?: boolean;
  /** Set only for a user who writes Python. `waived`: it is an extra for that reason. */
  readonly typeScriptOnly?: "waived" | "noted";
  /** The level of a system to pass, or the stage of a walk-through to solve. For the cards of a lesson, which visit to that lesson this is. */
  readonly step?: number;
}

/** A day with its exercises. */
export interface WorkDay {
  readonly day: PlanDay;
  readonly items: readonly PlanItem[];
}

/** Tells items apart, and is the same in every plan. */
export function itemKey({ kind, slug, step }: PlanItem): string {
  return [kind, slug, step].join(" ").trim();
}

/** The minutes of the items that are not optional. */
export function requiredMinutes(items: readonly PlanItem[]): number {
  return items.reduce((sum, { minutes, extra }) => (extra ? sum : sum + minutes), 0);
}
