import type { Box } from "../../design/design.ts";
import type { DiagramMessage } from "./read-sequence.ts";

/** A message between boxes. */
export interface Call extends Omit<DiagramMessage, "from" | "to"> {
  readonly from: Box;
  readonly to: Box;
  /** Whether its label says that it runs after the reply, wherever that reply is drawn. */
  readonly isAfterReply?: boolean;
}
