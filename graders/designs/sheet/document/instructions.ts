import type { DesignTask } from "../../task/design-parts.ts";

type Request = DesignTask["requests"][string];

/** What a blank sheet says about how to write its steps. A sentence may be "". */
export interface Instructions {
  /** Names of files in templates/worksheets/partials. */
  readonly partials: { readonly steps: string; readonly copies: string };
  /** A message that does this work. */
  workMessage(work: string): string;
  /** What to write in a step that spreads a hot key over many rows. */
  readonly salting: string;
  /** How to write a call to the provider. */
  readonly onProvider: string;
  /** Sentences about the whole task. */
  onTask(task: DesignTask): string[];
  onDevices(devices: NonNullable<Request["devices"]>): string;
  onContested(data: readonly string[]): string;
  readonly onMustFollow: string;
}
