import type { ExitCode } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import type { Usage } from "./usage.ts";

interface CommandModule {
  /** @param commands the full table, for commands such as completion that describe the others */
  run(ctx: CliContext, args: object, commands: readonly CommandEntry[]): Promise<ExitCode>;
}

/** A row of the command table. */
export interface CommandEntry extends Usage {
  /** Imports the command's code on demand; options can select the module. If absent, a subcommand is required. */
  readonly load?: (args: Readonly<Record<string, unknown>>) => Promise<CommandModule>;
  readonly subcommands?: readonly CommandEntry[];
  /** Its section in `kata --help`. */
  readonly heading?: string;
}
