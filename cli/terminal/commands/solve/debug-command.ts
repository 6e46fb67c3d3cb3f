import { type ExitCode, KataError } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { debugAttempt } from "../../dialogues/debug/debug-attempt.ts";
import type { ArgsOf } from "../args-of.ts";
import type { DEBUG } from "./usage.ts";

export async function run(ctx: CliContext, args: ArgsOf<typeof DEBUG>): Promise<ExitCode> {
  const { test, replay } = args;
  if (test !== undefined && replay !== undefined) {
    const why = "debug either a test or a failing input";
    throw new KataError("bad-option", {
      option: "--test",
      value: "--replay",
      why,
      command: "debug",
    });
  }
  return await debugAttempt(ctx, args);
}
