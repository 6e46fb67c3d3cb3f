import { EXIT, type ExitCode } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { watchAttempts } from "../../dialogues/watch/watch-attempts.ts";
import type { ArgsOf } from "../args-of.ts";
import type { WATCH } from "./usage.ts";

export async function run(ctx: CliContext, args: ArgsOf<typeof WATCH>): Promise<ExitCode> {
  await watchAttempts(ctx, args.slug, args);
  return EXIT.ok;
}
