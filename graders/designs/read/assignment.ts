import type { Amounts } from "../calculate/amounts.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import type { System } from "../definition/system.ts";
import type { Edition } from "../editions/edition.ts";

/** A system's design task, with the figures that follow from one sheet's assumptions, and its edition. */
export interface Assignment {
  readonly system: System;
  readonly task: DesignTask;
  readonly amounts: Amounts;
  readonly edition: Edition;
}
