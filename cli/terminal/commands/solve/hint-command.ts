import { EXIT, findKata, type ExitCode } from "../../../../graders/katas/index.ts";
import { takeHints } from "../../../../graders/records/history/take-hints.ts";
import { currentSlug } from "../../../../graders/records/attempts/locate-attempt.ts";
import type { CliContext } from "../../../context.ts";
import { hintsText } from "../../../ui/hints-text.ts";
import type { ArgsOf } from "../args-of.ts";
import type { HINT } from "./usage.ts";

export async function run(ctx: CliContext, args: ArgsOf<typeof HINT>): Promise<ExitCode> {
  const kata = await findKata(ctx, args.slug ?? (await currentSlug(ctx, "hint")));
  ctx.stdout.write(hintsText(takeHints(ctx, kata), kata, ctx));
  return EXIT.ok;
}
