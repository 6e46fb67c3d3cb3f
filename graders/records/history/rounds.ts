export const FORMATS = ["coding", "levels", "repair", "design", "system"] as const;
export type Format = (typeof FORMATS)[number];

/** How long a mock interview is planned to take, unless the user says otherwise. */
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

/** How a mock interview ended. The `kata` of its history line is the slug of a coding kata or a design problem. */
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
  /** Design only: the points of the worksheet before any criticism. */
  readonly firstPoints?: number;
  /** Design only: the version of kata that graded it. */
  readonly kataVersion?: string;
  /** In place of `kataVersion` up to kata 0.8.0: the edition of the rules. Absent means the first. */
  readonly edition?: number;
  /** Design only: whether any request was traced. Older lines do not say. */
  readonly isDrawn?: boolean;
  /** Design only: the user gave up early. Older history lines lack this field, so they still count as completed. */
  readonly isAbandoned?: boolean;
  /** Service katas only: the interview started from the naive service, not from the stub. */
  readonly isScaling?: boolean;
  /** Scaling rounds only: the service broke a rule, so its points are partial credit. */
  readonly isIncorrect?: boolean;
  /** The folder with its report, relative to the workspace. */
  readonly folder?: string;
}

/** A result with its task and time. */
export type Dated<Result> = Result & { readonly kata: string; readonly at: string };

/** What the estimates, the API and the data model earn together. */
const MAX_POINTS_UNDRAWN = 40;
const MIN_MINUTES_TO_DRAW = 5;

/**
 * Whether a mock interview has no real work: a design with nothing drawn, or another format with no points. It stays
 * in the history, but does not count as done. If `isDrawn` is missing, the points and the duration decide.
 */
export function isEmptyRound({ format, points, minutes, isDrawn }: MockEnd): boolean {
  if (isDrawn !== undefined) return !isDrawn;
  if (points <= 0) return true;
  return format === "design" && points <= MAX_POINTS_UNDRAWN && minutes < MIN_MINUTES_TO_DRAW;
}
