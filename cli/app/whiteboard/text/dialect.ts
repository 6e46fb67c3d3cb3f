import { formatOf } from "../../../../graders/worksheets/index.ts";
import { type DesignTask, type Dialect, TYPED } from "../../../../graders/designs/index.ts";

/** A sheet without a task has no steps, so any dialect will do. */
export function dialectOf(task: DesignTask | undefined): Dialect {
  return task === undefined ? TYPED : formatOf(task).dialect;
}
