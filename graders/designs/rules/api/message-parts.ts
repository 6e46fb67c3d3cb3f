import { apiNote } from "../../sheet/api/api-note.ts";
import type { Message } from "../../text/message.ts";

export type OfOperation = {
  /** The candidate's name for the operation: `POST /tweets`. */
  readonly operation: string;
};

export type Labeled = {
  /** The task's name for the operation: "Post a tweet". */
  readonly label: string;
  /** The task's ID for the operation, by which an answer on the sheet names it. */
  readonly operationId: string;
};

export function byNote(operationId: string, subject: string): Message["action"] {
  return {
    terminal: `To answer, add the line \`${apiNote(operationId, subject, "…")}\` at the end of your API.`,
  };
}
