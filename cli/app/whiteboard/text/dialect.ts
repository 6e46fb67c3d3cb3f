import { formatOf } from "../../../../graders/worksheets/index.ts";
import { type DesignTask, type Dialect, TYPED } from "../../../../graders/designs/index.ts";

/** The step notation that a design problem uses. Without a problem there are no steps, so any notation works. */
export function dialectOf(task: DesignTask | undefined): Dialect {
  return task === undefined ? TYPED : formatOf(task).dialect;
}
