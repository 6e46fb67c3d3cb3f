import type { Box } from "../../design/design.ts";
import type { Board, Diagram, Step } from "../edit/read-board.ts";
import type { PlainArrow } from "../edit/sketch.ts";

/* Tracing sees the board and the user's clicks. It never sees the task, so it cannot give an answer away. */

/** Where the next steps go. */
export interface TracePlace {
  readonly board: Board;
  readonly diagram: Diagram;
  /** How many of its steps come before them. */
  readonly count: number;
  /** The box at which they start, if the user has chosen one. */
  readonly from?: string | undefined;
}

export interface Access {
  readonly verb: "read" | "write" | "delete" | "work";
  /** The data, or the name of the heavy work. */
  readonly row: string;
}

/** A click on a box, or on one of its rows. */
export interface Click {
  readonly box: string;
  readonly access?: Access | undefined;
}

export interface WayStep extends PlainArrow {
  /** The typed step, or "" for a plain call. */
  readonly words: string;
  readonly waits: boolean;
}

/** One thing that a click can mean. A way without steps only says that the next ones start at its box. */
export interface Way {
  /** From where it starts to the box that was clicked. */
  readonly boxes: readonly Box[];
  readonly steps: readonly WayStep[];
  /** The first of its steps that only a cache miss takes. */
  readonly missFrom?: number | undefined;
  /** The cache or CDN that it asks before the store that was clicked. */
  readonly copy?: string | undefined;
  /** The read that it goes in front of, and that then runs only on a miss. */
  readonly before?: Step | undefined;
  /** Whether it ends with work that the request's caller does not wait for. */
  readonly isAfterwards: boolean;
  /** Those of its arrows that the board does not have yet. */
  readonly newArrows: readonly PlainArrow[];
}
