export const MAX_BOXES = 400;
export const MAX_ARROWS = 2000;

/** A box as drawn. */
export interface Box {
  readonly id: string;
  /** The visible text: the label in the shape, or the ID if there is none. */
  readonly label: string;
  /** The opening bracket of the shape: `[`, `[[`, `[(`, `([` …; empty for a bare id. */
  readonly shape: string;
  /** 1-based line of the first mention. */
  readonly line: number;
}

/** An arrow as drawn. A line with no arrowheads, or with two, is bidirectional. */
export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  /** True for a dotted arrow. */
  readonly async: boolean;
  readonly both: boolean;
  readonly line: number;
}

export interface Diagram {
  readonly boxes: readonly Box[];
  readonly arrows: readonly Arrow[];
  /** The lines that could not be read. */
  readonly problems: readonly { readonly line: number }[];
}
