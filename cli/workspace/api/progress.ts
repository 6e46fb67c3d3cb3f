import type { KataHistory } from "../../../graders/records/index.ts";
import type { Progress } from "../../../graders/study/index.ts";
import type { Operation } from "./operation.ts";

export interface ProgressApi {
  readonly overview: Operation<void, Progress>;
  /** Every attempt at a kata, with its grades. */
  readonly history: Operation<void, readonly KataHistory[]>;
}
