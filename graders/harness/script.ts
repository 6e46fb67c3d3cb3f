/** A test script for one system: its setup and the steps to play. */
export interface Script<Setup, Step> {
  readonly setup: Setup;
  readonly steps: readonly Step[];
}

/** Plays one step and returns everything observable about it. */
export type Player<Step> = (step: Step) => unknown;
