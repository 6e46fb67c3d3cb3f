import { formatOf } from "../../../../graders/compat/format-of.ts";
import type { DesignTask } from "../../../../graders/designs/definition/design-parts.ts";
import { type Dialect, TYPED } from "../../../../graders/designs/edit/dialect.ts";

/** A sheet without a task has no steps, so any dialect will do. */
export function dialectOf(task: DesignTask | undefined): Dialect {
  return task === undefined ? TYPED : formatOf(task).dialect;
}
