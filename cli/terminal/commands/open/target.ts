import type { ReceivedSheet } from "../../../workspace/api/designs.ts";

/** What `kata open` is to show. */
export interface Target {
  readonly address: string;
  /** Somebody else's design, which the server holds in memory. */
  readonly received?: ReceivedSheet;
}
