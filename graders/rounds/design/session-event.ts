import type { Overrides } from "../../designs/task/assumption-values.ts";
import type { PlannedSection, SectionId } from "./plan-sections.ts";
import type { Probe } from "./probes/probe.ts";
import type { SheetEntry } from "./sheet-entries.ts";
import type { SpokenAnswer } from "./spoken-answers.ts";

export const LEVELS = ["mid", "senior", "staff"] as const;
export type Level = (typeof LEVELS)[number];
/** With `friend`, a person leads from a page of their own, and kata only keeps the time. */
export const ROLES = ["solo", "interviewer", "pair", "friend"] as const;
export type SessionRole = (typeof ROLES)[number];
export const LENGTHS = [35, 45, 60, 90] as const;
/**
 * The sheet before the first leading question or hint, before the first criticism, before the twist,
 * and at the end of a round that was held in a page. From the first challenge on, `seen` follows the sheet,
 * and `own` is the first design with the first answers to the interviewer's questions.
 */
export const SNAPSHOTS = ["unasked", "first", "twist", "final", "seen", "own"] as const;
export type Snapshot = (typeof SNAPSHOTS)[number];
/**
 * A question is `withdrawn` if it was about something that an assistant had drawn wrongly, and
 * `skipped` if its challenge passes and the candidate had explained it before.
 */
export const OUTCOMES = ["fixed", "answered", "left", "withdrawn", "skipped"] as const;
/** Who leads a round: kata's own interviewer, or the user's assistant through `kata mcp`. */
export const INTERVIEWERS = ["kata", "assistant"] as const;
export const SPEAKERS = ["candidate", "interviewer"] as const;

/** An assistant's opinion on one row of the rubric. A row that never came up has no score and no quote. */
export interface RubricRating {
  readonly row: string;
  readonly score?: number | undefined;
  readonly quote?: string | undefined;
  readonly reason: string;
  /** What the candidate should do to improve. */
  readonly nextStep?: string | undefined;
}

/** A statement of the candidate's that is false, in an assistant's opinion. */
export interface FalseClaim {
  readonly quote: string;
  readonly correction: string;
  /** Whether the candidate took it back during the interview. */
  readonly wasRetracted?: boolean | undefined;
}

export const CONCERN_KINDS = ["design flaw", "weak answer"] as const;

/** Something else that an assistant holds against the candidate: a flaw that kata has not found, or a weak answer. */
export interface Concern {
  readonly kind: (typeof CONCERN_KINDS)[number];
  readonly quote: string;
  readonly problem: string;
}

/** The box or the step that the candidate takes for the weakest of their design. */
export interface WeakestPick {
  /** For a step, the box that it goes to. */
  readonly box: string;
  readonly step?: { readonly request: string; readonly from: string; readonly text: string };
}

/** An edit that an assistant made to the sheet. */
export interface Drawing {
  readonly summary: string;
  /** The candidate's words that it rests on. */
  readonly quotes: readonly string[];
  /** Each part that it drew, with its quote. Up to version 0.5.0, drawings lack this. */
  readonly sources?: readonly { readonly part: string; readonly quote: string }[];
  /** A unified diff that takes the edit back. */
  readonly undoPatch: string;
  /** The letter that it ticked, by question, or `none` for an answer that it withdrew. */
  readonly ticks: Readonly<Record<string, string>>;
  /** The figure that it entered, by estimate. */
  readonly figures?: Readonly<Record<string, string>>;
  /** Whether it corrects the assistant's own mistake, and so counts for the first design too. */
  readonly isCorrection?: boolean;
}

/** The options that a session was started with. */
export interface SessionSetup {
  readonly system: string;
  readonly version: number;
  readonly minutes: number;
  readonly level: Level;
  readonly role: SessionRole;
  readonly seed: number;
  readonly overrides: Overrides;
}

/**
 * `at` is the session time in milliseconds, excluding pauses and interruptions. `epochMs` is the real
 * time. It is logged while an assistant leads, because no process then lives as long as the round.
 */
export type SessionEvent = { readonly at: number; readonly epochMs?: number } & (
  | {
      readonly kind: "started";
      readonly setup: SessionSetup;
      readonly plan: readonly PlannedSection[];
    }
  | {
      readonly kind: "section";
      readonly id: SectionId;
      readonly skipped?: boolean;
      /** The section before it ran out of time. */
      readonly timedOut?: boolean;
    }
  /**
   * `offers` are the matches of a search without a clear best, whose `answer` is empty. Here and in a remark or a hint, `figures`
   * are the IDs of the assumptions that the interviewer gives.
   */
  | {
      readonly kind: "question";
      readonly text: string;
      readonly answer: string;
      readonly offers?: readonly string[];
      readonly figures?: readonly string[];
    }
  /** `pick` is the index of a picked option. Up to version 0.5.0, kata read notes, and they lack `isUnread`. */
  | {
      readonly kind: "note";
      readonly text: string;
      readonly tag?: string;
      readonly pick?: number;
      readonly isUnread?: boolean;
    }
  | {
      readonly kind: "follow-up";
      readonly ask: string;
      readonly listenFor: readonly string[];
      readonly answer?: string;
      /** Its ID in the system's definition, which the drills also use. */
      readonly id?: string;
      /** The skill that it tests, such as `caching`. */
      readonly skill?: string;
    }
  | { readonly kind: "probe"; readonly probe: Probe }
  /** `guess` is the box that the candidate named, if any, and `isPredicted` whether it was right. */
  | {
      readonly kind: "figure";
      readonly text: string;
      readonly isPredicted?: boolean;
      readonly guess?: string;
    }
  | ({ readonly kind: "weakest" } & WeakestPick)
  /**
   * `quote` has the words with which the candidate explained a skipped challenge. A challenge that
   * is `unsettled` gets a `result` later, once a change fixes or unblocks it.
   */
  | {
      readonly kind: "closed";
      readonly outcome: (typeof OUTCOMES)[number];
      readonly text: string;
      readonly quote?: string;
      readonly unsettled?: "blocked" | "left";
    }
  | {
      readonly kind: "result";
      readonly entry: string;
      readonly isSettled: boolean;
      readonly text: string;
    }
  | {
      readonly kind: "remark";
      readonly text: string;
      /** It asks for the next part of the open question, and so replaces that question's words. */
      readonly isQuestion?: boolean;
      readonly offers?: readonly string[];
      readonly figures?: readonly string[];
    }
  /** The interviewer writes on the sheet what the candidate said, or takes that back. */
  | {
      readonly kind: "placed" | "unplaced";
      readonly entries: readonly SheetEntry[];
      readonly text: string;
    }
  | { readonly kind: "spoken"; readonly answer: SpokenAnswer }
  /** With `replaces`, `text` takes the place of that passage in the last copy. */
  | {
      readonly kind: "snapshot";
      readonly of: Snapshot;
      readonly text: string;
      readonly replaces?: string;
    }
  /** Only in older logs: the topic of the first deep dive. `isChosen` says whether the candidate picked it. */
  | {
      readonly kind: "deep-dive";
      readonly id: string;
      readonly title: string;
      readonly isChosen: boolean;
      readonly text: string;
    }
  | { readonly kind: "hint"; readonly text: string; readonly figures?: readonly string[] }
  | { readonly kind: "twist"; readonly index: number }
  | { readonly kind: "section-ending"; readonly id: SectionId }
  | { readonly kind: "extended"; readonly byMs: number }
  | { readonly kind: "section-over"; readonly id: SectionId }
  | { readonly kind: "time-up" }
  | { readonly kind: "paused" }
  | { readonly kind: "continued" }
  | { readonly kind: "done" }
  /** With `isInApp`, the assistant is the model that the user has connected to `kata open`. */
  | {
      readonly kind: "handover";
      readonly to: (typeof INTERVIEWERS)[number];
      readonly isInApp?: boolean;
    }
  /**
   * A message of the chat, as the assistant recorded it. `question` is the number of kata's question that it asks
   * or answers, or 0 for none of them. Up to version 0.7.0, turns lack it, and belong to the open question.
   */
  | {
      readonly kind: "turn";
      readonly speaker: (typeof SPEAKERS)[number];
      readonly text: string;
      readonly question?: number;
    }
  /** `revision` identifies the design that the edit has left on the board. */
  | ({ readonly kind: "drawn"; readonly revision?: string } & Drawing)
  | { readonly kind: "undone"; readonly revision?: string }
  /** The candidate undoes all that was drawn since their last message. `rewind` says what no longer counts. */
  | { readonly kind: "rewound" }
  /** In a session, takes the place of an event that no longer counts. The log keeps that event. */
  | { readonly kind: "void" }
  /** Figures that kata gave the assistant. */
  | { readonly kind: "computed"; readonly text: string }
  /** The candidate's own rating of a spoken answer, after the round. `made` has the indexes of the points that they made. */
  | { readonly kind: "self-rating"; readonly question: string; readonly made: readonly number[] }
  /** Without `falseClaims`, the assistant has not said whether there were any. */
  | {
      readonly kind: "opinion";
      readonly ratings: readonly RubricRating[];
      readonly falseClaims?: readonly FalseClaim[] | undefined;
      readonly concerns?: readonly Concern[] | undefined;
    }
);

/** An event without its time. */
export type UntimedEvent = SessionEvent extends infer E
  ? E extends SessionEvent
    ? Omit<E, "at">
    : never
  : never;

/** Events that happen by themselves, and their session time in milliseconds. */
export interface Due {
  readonly at: number;
  readonly events: readonly UntimedEvent[];
}
