import type { Box, Path } from "../../model/design.ts";
import type { DiagramMessage, DiagramNote } from "./read-sequence.ts";

/** A message between boxes. */
export interface Call extends Omit<DiagramMessage, "from" | "to"> {
  readonly from: Box;
  readonly to: Box;
  /** Whether the call's label says that it runs after the reply, regardless of where that reply is drawn. */
  readonly isAfterReply?: boolean;
}

/** The calls and notes of one request or background job. */
export interface Diagram extends Pick<Path, "request" | "line"> {
  readonly calls: readonly Call[];
  readonly notes: readonly DiagramNote[];
}
