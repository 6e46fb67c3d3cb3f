import type { CliContext } from "../../context.ts";

/** A command's context, with the workspace as its `cwd` and no terminal to ask in. */
export interface LocalContext extends CliContext {
  /** Aborted when the workspace closes. Whatever outlives a call must end then. */
  readonly closed: AbortSignal;
}
