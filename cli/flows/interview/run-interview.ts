import type { ExitCode } from "../../../graders/index.ts";
import { findWorkspace } from "../../../graders/practice/workspace/workspace.ts";
import type { CliContext } from "../../context.ts";
import { readLines } from "../../ui/terminal/line-source.ts";
import { holdInterview } from "./hold-interview.ts";
import type { InterviewOptions } from "./open-session.ts";

/** Holds a timed mock interview; without a terminal, prints its schedule. */
export async function runInterview(ctx: CliContext, args: InterviewOptions): Promise<ExitCode> {
  const { stdin, stdout } = process;
  const isInteractive = stdin.isTTY === true && ctx.isTty;
  const lines = isInteractive ? () => readLines(stdin, stdout) : undefined;
  return holdInterview(ctx, findWorkspace(ctx.cwd), args, lines);
}
