export const FORMATS = ["coding", "levels", "repair", "design", "system"] as const;
export type Format = (typeof FORMATS)[number];

/** How long a round is planned to take, unless the user says otherwise. */
export const DEFAULT_MINUTES: Readonly<Record<Format, number>> = {
  coding: 45,
  levels: 90,
  repair: 45,
  design: 45,
  system: 45,
};

/** How a repair ended. */
export interface RepairEnd {
  readonly seed: number;
  readonly blind: boolean;
  readonly bugs: number;
  readonly gone: number;
  /** Properties that fail, and that no remaining mistake explains. */
  readonly broken: number;
  readonly linesChanged: number;
  readonly minutes: number;
  readonly points: number;
}

/** How a mock round ended. The `kata` of its line is the task: a kata, or a system to design. */
export interface MockEnd {
  readonly format: Format;
  /** Repairs only: with the same seed, everyone gets the same mistakes. */
  readonly seed?: number;
  readonly plannedMinutes: number;
  readonly minutes: number;
  /** Out of 100. */
  readonly points: number;
  readonly hints: number;
  /** Design only: how hard the follow-ups were. */
  readonly level?: string;
  /** Design only: the points of the sheet before any criticism. */
  readonly firstPoints?: number;
  /** The edition of the rules that graded a design round. None means the first. */
  readonly edition?: number;
  /** Design only: whether any request was traced. Older lines do not say. */
  readonly isDrawn?: boolean;
  /** Design only: it was given up early. Older lines do not say, and so keep what they completed. */
  readonly isAbandoned?: boolean;
  /** Systems only: the round started from the naive service, not from the stub. */
  readonly isScaling?: boolean;
  /** Scaling rounds only: the service broke a rule, so its points are partial credit. */
  readonly isIncorrect?: boolean;
  /** Holds its report. Relative to the workspace. */
  readonly folder?: string;
}

/** A result with its task and time. */
export type Dated<Result> = Result & { readonly kata: string; readonly at: string };

/** What the estimates, the API and the data model earn together. */
const MAX_POINTS_UNDRAWN = 40;
const MIN_MINUTES_TO_DRAW = 5;

/**
 * A design round with nothing drawn, or another round with no points. It stays in the history, but
 * completes nothing. Where a line does not say what was drawn, its points and length decide.
 */
export function isEmptyRound({ format, points, minutes, isDrawn }: MockEnd): boolean {
  if (isDrawn !== undefined) return !isDrawn;
  if (points <= 0) return true;
  return format === "design" && points <= MAX_POINTS_UNDRAWN && minutes < MIN_MINUTES_TO_DRAW;
}
