import type { ExitCode } from "../../../../graders/katas/index.ts";
import { findWorkspace } from "../../../../graders/records/workspace.ts";
import type { CliContext } from "../../../context.ts";
import { readLines } from "../../io/line-source.ts";
import { holdInterview } from "./hold-interview.ts";
import type { InterviewOptions } from "../../../workspace/rounds/design/open-session.ts";

/** Holds a timed mock interview; without a terminal, prints its schedule. */
export async function runInterview(ctx: CliContext, args: InterviewOptions): Promise<ExitCode> {
  const { stdin, stdout } = process;
  const isInteractive = stdin.isTTY === true && ctx.isTty;
  const lines = isInteractive ? () => readLines(stdin, stdout) : undefined;
  return holdInterview(ctx, findWorkspace(ctx.cwd), args, lines);
}
