import type { PlanDay } from "./plan-schema.ts";

/** Minutes for steps with no estimate of their own. `worksheet` assumes 24 s for each action of a newcomer. */
export const STEP_MINUTES = {
  sketch: 5,
  worksheet: 40,
  "walk-through": 25,
  round: 45,
  serve: 20,
  cards: 5,
  "night-before": 5,
} as const;

/** One thing to do on a day. */
export interface PlanItem {
  /**
   * `mock` is a mock interview in a format, on any task (`coding`) or on one (`coding/lru-cache`). `round` is a
   * design interview on one problem, and `scaling` is the 45-minute interview on a service kata. The slug of
   * `drills` and of `night-before` is their date.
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
    | "serve"
    | "night-before";
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  /** The command that opens it in the terminal. */
  readonly command: string;
  /** For design work, the command that opens it on the board. */
  readonly board?: string;
  /** Optional work: it does not count toward the day's minutes, and never moves to a later day. */
  readonly extra?: boolean;
  /** Whether it is optional because the user skipped it. */
  readonly isSkipped?: boolean;
  /** Whether it is optional because the days before the interview have no room for it. */
  readonly isLeftOut?: boolean;
  /** Set if the user writes Python and the item needs TypeScript. `waived`: it became optional for that reason. */
  readonly typeScriptOnly?: "waived" | "noted";
  /**
   * The level of a service kata to pass, or the stage of a walk-through to solve. For the cards of a lesson, which
   * visit to that lesson this is, and for a repeated design interview, which one on its problem.
   */
  readonly step?: number;
}

/** A day with its exercises. */
export interface WorkDay {
  readonly day: PlanDay;
  readonly items: readonly PlanItem[];
}

/** A key that identifies an item, and is the same in every plan. */
export function itemKey({ kind, slug, step }: PlanItem): string {
  return [kind, slug, step].join(" ").trim();
}

/** The minutes of the items that are not optional. */
export function requiredMinutes(items: readonly PlanItem[]): number {
  return items.reduce((sum, { minutes, extra }) => (extra ? sum : sum + minutes), 0);
}

/** Moves the page for the night before behind a day's other items, since it sums up all of them. */
export function withNightBeforeLast<Item extends PlanItem>(items: readonly Item[]): Item[] {
  const isLast = ({ kind }: Item): number => Number(kind === "night-before");
  return items.toSorted((a, b) => isLast(a) - isLast(b));
}

/** Moves the design interviews that are still required in front of the other items, for the last day. */
export function withRoundsFirst<Item extends PlanItem & { readonly state: string }>(
  items: readonly Item[],
): Item[] {
  const isFirst = ({ kind, extra, state }: Item): number =>
    Number(kind === "round" && !extra && state !== "done");
  return items.toSorted((a, b) => isFirst(b) - isFirst(a));
}
