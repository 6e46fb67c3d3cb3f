import type { Place } from "../definition/definition-text.ts";

/** A finding whose file and line have not been looked up yet. */
export interface Problem {
  readonly check: string;
  readonly place: Place;
  readonly message: string;
  readonly fix: string;
}
