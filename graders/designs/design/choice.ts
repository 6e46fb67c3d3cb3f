import type { NumberedLine } from "../text/numbered-line.ts";

/** One answer to a question, as edits of the sheet. */
export interface Choice {
  /** `read links`, `key=caller` */
  readonly answer: string;
  /** In plain words, or "" if the answer needs none. */
  readonly meaning: string;
  /** What replaces each line. It keeps the line's words, and may be several lines. An empty text deletes the line. */
  readonly edits: readonly NumberedLine[];
  /** The new line, if the edits only add one. */
  readonly adds?: string;
}
