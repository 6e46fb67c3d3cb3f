/** One table of places, in words, as the terminal and the pages show it. */
export interface Ranking {
  readonly kind: "overall" | "kata" | "design" | "round";
  /** The slug of its kata or system. Empty for the overall standing. */
  readonly task: string;
  readonly title: string;
  /** After the place and the member. */
  readonly columns: readonly string[];
  readonly rows: readonly RankingRow[];
  readonly notes: readonly RankingNote[];
  /** What lies behind the points, with a value for each of `members`. */
  readonly breakdown?: Breakdown;
}

export interface RankingRow {
  /** Undefined for a result that cannot be compared with the others. */
  readonly place: number | undefined;
  readonly member: string;
  readonly cells: readonly string[];
  /** `good` is solved or passing, and `warn` is not to be taken at face value. */
  readonly tone: "good" | "warn" | undefined;
}

export interface RankingNote {
  readonly tone: "good" | "warn" | "bad";
  /** Whole sentences. */
  readonly text: string;
}

export interface Breakdown {
  /** What each line is about, such as "property". */
  readonly heading: string;
  readonly members: readonly string[];
  readonly lines: readonly {
    readonly label: string;
    /** What it is worth, if that is known. */
    readonly points?: string;
    /** Whether it holds, or a figure. Undefined if the member has no result for it. */
    readonly values: readonly (boolean | string | undefined)[];
  }[];
  /** Why lines do not hold, in whole sentences. */
  readonly reasons?: readonly string[];
}
