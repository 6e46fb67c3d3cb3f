import type { KataHistory } from "../../../graders/records/history/kata-history.ts";
import type { Progress } from "../../../graders/study/status/read-progress.ts";
import type { Operation } from "./operation.ts";

export interface ProgressApi {
  readonly overview: Operation<void, Progress>;
  /** Every attempt at a kata, with its grades. */
  readonly history: Operation<void, readonly KataHistory[]>;
}
