import { readFileSync } from "node:fs";
import { EXIT, type ExitCode, findKata } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { renderMarkdown } from "../terminal/markdown.ts";
import { withoutControls } from "../terminal/style.ts";
import { withoutHints } from "./without-hints.ts";

/** Prints the statement; the hints in it are left to `kata hint`. */
export async function run(ctx: CliContext, { slug, raw }: ArgsOf<"show">): Promise<ExitCode> {
  const { paths } = await findKata(ctx, slug);
  const markdown = readFileSync(paths.statement, "utf8");
  ctx.stdout.write(
    raw === true ? withoutControls(markdown) : renderMarkdown(withoutHints(markdown, slug), ctx),
  );
  return EXIT.ok;
}
