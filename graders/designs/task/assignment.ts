import type { Amounts } from "./amounts.ts";
import type { DesignTask } from "./design-parts.ts";
import type { Edition } from "./editions/edition.ts";
import type { System } from "./system.ts";

/** A system's design task, with the figures that follow from one sheet's assumptions, and its edition. */
export interface Assignment {
  readonly system: System;
  readonly task: DesignTask;
  readonly amounts: Amounts;
  readonly edition: Edition;
}
