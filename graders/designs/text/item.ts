import type { Word } from "./words.ts";

/** A unit of text that is matched as a whole: a bullet, a table row or a paragraph. */
export interface Item {
  readonly text: string;
  /** 1-based line of the file. */
  readonly line: number;
  readonly words: readonly Word[];
}
