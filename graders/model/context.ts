import type { Library } from "./pack.ts";

/** Where text goes. */
export interface Output {
  write(text: string): unknown;
}

/** Where warnings go. */
export interface WarningOutput extends Output {
  /** Takes the place of `write` for work that was not saved, if that is shown differently. */
  readonly unsaved?: (consequence: string, cause: string) => void;
}

/** What the engine needs to know about the command that calls it. */
export interface Context extends Required<Library> {
  readonly cwd: string;
  /** Receives warnings. The engine prints nothing else. */
  readonly stderr: WarningOutput;
  /** The code that the user named by its path. It takes the place of their attempt at that kata. */
  readonly namedAttempt?: { readonly slug: string; readonly file: string };
  now(): Date;
}
