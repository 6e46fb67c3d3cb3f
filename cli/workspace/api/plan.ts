import type { Operation } from "./operation.ts";

export interface PlanApi {
  /** The names of the lessons that were read, here or with `kata show`. */
  readonly readLessons: Operation<void, readonly string[]>;
  /** `name` is a lesson, or a section as the plan names it: `caching/stale`. */
  readonly markLesson: Operation<{ readonly name: string; readonly isRead: boolean }, void>;
}
