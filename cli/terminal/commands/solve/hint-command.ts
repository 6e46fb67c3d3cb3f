import { warnIfDamaged } from "../../../../graders/files/index.ts";
import { findKata } from "../../../../graders/katas/index.ts";
import { EXIT, type ExitCode } from "../../../../graders/model/index.ts";
import {
  currentSlug,
  findWorkspace,
  inCurrentLanguage,
  inferSlug,
} from "../../../../graders/records/index.ts";
import { readMock } from "../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../context.ts";
import { hintsText } from "../../../ui/hints-text.ts";
import { takeHint } from "../../../workspace/katas/take-hint.ts";
import type { ArgsOf } from "../args-of.ts";
import type { HINT } from "./usage.ts";

export async function run(
  ctx: CliContext,
  args: ArgsOf<typeof HINT> & { readonly isDesign?: true },
): Promise<ExitCode> {
  if (args.isDesign === true && args.slug !== undefined) {
    const { worksheetHintsText } = await import("./worksheet-hints.ts");
    ctx.stdout.write(worksheetHintsText(findWorkspace(ctx.cwd), args.slug));
    return EXIT.ok;
  }
  const mock = warnIfDamaged(ctx, () => readMock(findWorkspace(ctx.cwd)));
  const named = args.slug ?? (await inferSlug(ctx));
  if (mock?.isScaling === true && (named ?? mock.task) === mock.task) {
    const { printRoundHint } = await import("./round-hint.ts");
    await printRoundHint(ctx, mock);
    return EXIT.ok;
  }
  const kata = await findKata(ctx, named ?? (await currentSlug(ctx, "hint")));
  ctx.stdout.write(hintsText(takeHint(ctx, inCurrentLanguage(ctx, kata)), kata, ctx));
  return EXIT.ok;
}
