/** A fault of a kata or a worksheet definition: where it is, what is wrong, what to do. */
export interface Finding {
  readonly check: string;
  /** Absolute path. */
  readonly file: string;
  readonly line: number;
  readonly message: string;
  /** What to do about it. */
  readonly fix: string;
  /** The property, budget or subject it is about, for a waiver. */
  readonly about?: string;
  /** Set when it rests on the clock: whether repeated measurements agreed. */
  readonly timing?: "clear" | "unclear";
}

/** Line of the first match in a text, from 1; 1 when there is none. */
export function lineOf(text: string, needle: string): number {
  const index = text.indexOf(needle);
  return index < 0 ? 1 : text.slice(0, index).split("\n").length;
}
