import type { Library } from "./pack.ts";

/** Where text goes. */
export interface Output {
  write(text: string): unknown;
}

/** What the engine needs to know about the command that calls it. */
export interface Context extends Required<Library> {
  readonly cwd: string;
  /** Receives warnings. The engine prints nothing else. */
  readonly stderr: Output;
  now(): Date;
}
