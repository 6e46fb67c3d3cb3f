import type { Agenda } from "../../../graders/study/index.ts";
import type { Operation } from "./operation.ts";

export interface PlanApi {
  /** The user's plan, if there is one, and their next step. */
  readonly today: Operation<void, Agenda>;
  /** Starts a plan, or fits it to a new date: `2027-01-15`, a number of days from today, or null for none. */
  readonly setInterview: Operation<{ readonly when: string | number | null }, void>;
  /** Makes a step of the plan optional, or required again. */
  readonly skip: Operation<{ readonly key: string; readonly isSkipped: boolean }, void>;
  /** The lessons and sections that were read, here or with `kata show`. */
  readonly readLessons: Operation<void, readonly string[]>;
  /** `name` is a lesson, or a section as the plan names it: `caching/stale`. */
  readonly markLesson: Operation<{ readonly name: string; readonly isRead: boolean }, void>;
}
