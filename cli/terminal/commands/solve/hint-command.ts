import { findKata } from "../../../../graders/katas/index.ts";
import { EXIT, type ExitCode } from "../../../../graders/model/index.ts";
import { currentSlug, takeHints } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { hintsText } from "../../../ui/hints-text.ts";
import type { ArgsOf } from "../args-of.ts";
import type { HINT } from "./usage.ts";

export async function run(ctx: CliContext, args: ArgsOf<typeof HINT>): Promise<ExitCode> {
  const kata = await findKata(ctx, args.slug ?? (await currentSlug(ctx, "hint")));
  ctx.stdout.write(hintsText(takeHints(ctx, kata), kata, ctx));
  return EXIT.ok;
}
