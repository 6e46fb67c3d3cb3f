import type { CliContext } from "../../context.ts";

/** A command, such as `worksheet grade`, with its context and arguments. */
export interface Call {
  readonly command: string;
  readonly ctx: CliContext;
  readonly args: Readonly<Record<string, unknown>>;
  /** A command line to run in its place. */
  readonly instead?: readonly string[];
}

/** The commands that also work on the pack around the current folder. */
export const FOR_AUTHORS = /^author (verify|mistake|docs|where)$/;
