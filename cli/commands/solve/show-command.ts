import { existsSync, readFileSync } from "node:fs";
import {
  taskOf,
  rulesOf,
  fullStatement,
  withoutControls,
  EXIT,
  type ExitCode,
  chapterPage,
  findKata,
  isSlug,
  readIndex,
  readLevels,
} from "../../../graders/index.ts";
import { currentSlug } from "../../../graders/practice/workspace/locate-attempt.ts";
import type { CliContext } from "../../context.ts";
import { renderMarkdown } from "../../ui/terminal/markdown.ts";
import type { ArgsOf } from "../args-of.ts";
import type { SHOW } from "./usage.ts";

/** Prints a kata's task, its rules alone, or a chapter's page. The hints are left to `kata hint`. */
export async function run(
  ctx: CliContext,
  { slug: wanted, raw, rules, allLevels }: ArgsOf<typeof SHOW>,
): Promise<ExitCode> {
  const slug = wanted ?? (await currentSlug(ctx, "show"));
  const isKata = (await readIndex(ctx)).some((entry) => entry.slug === slug);
  if (!isKata && isSlug(slug) && existsSync(chapterPage(ctx.root, slug))) {
    const page = readFileSync(chapterPage(ctx.root, slug), "utf8");
    const withoutLinks = page.replaceAll(/<!--.*-->|\[([^\]]*)\]\([^)]*\.md\)/g, "$1");
    ctx.stdout.write(raw === true ? withoutControls(page) : renderMarkdown(withoutLinks, ctx));
    return EXIT.ok;
  }
  const { paths } = await findKata(ctx, slug);
  const markdown = readFileSync(paths.statement, "utf8");
  if (raw !== true && allLevels !== true && readLevels(paths).length > 0) {
    const { shownLevels } = await import("../../../graders/practice/levels/shown-levels.ts");
    const shown = shownLevels(ctx, { slug, paths });
    if (shown !== undefined) {
      ctx.stdout.write(renderMarkdown(shown, ctx));
      return EXIT.ok;
    }
  }
  const statement = fullStatement(markdown, slug);
  const part =
    rules === true ? rulesOf(statement) : `${taskOf(statement)}Stuck? \`kata hint ${slug}\`\n`;
  ctx.stdout.write(raw === true ? withoutControls(markdown) : renderMarkdown(part, ctx));
  return EXIT.ok;
}
