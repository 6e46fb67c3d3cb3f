import { existsSync, readFileSync } from "node:fs";
import {
  chapterPage,
  findKata,
  fullStatement,
  readIndex,
  readLevels,
  rulesOf,
  taskOf,
} from "../../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  isSlug,
  KataError,
  withoutControls,
} from "../../../../../graders/model/index.ts";
import { addMilestone, currentSlug, findWorkspace } from "../../../../../graders/records/index.ts";
import { findSection, readLesson, sectionsOf } from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { renderMarkdown } from "../../../../ui/text/markdown.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { SHOW } from "../usage.ts";
import { lessonText } from "./lesson-text.ts";

/** Prints a kata's task, its rules alone, or a lesson. The hints are left to `kata hint`. */
export async function run(ctx: CliContext, args: ArgsOf<typeof SHOW>): Promise<ExitCode> {
  const { slug: wanted, section, html, raw } = args;
  if (html === true && wanted === undefined) {
    (await import("./open-page.ts")).openAllLessons(ctx);
    return EXIT.ok;
  }
  const slug = wanted ?? (await currentSlug(ctx, "show"));
  const isKata = (await readIndex(ctx)).some((entry) => entry.slug === slug);
  const isLesson = !isKata && isSlug(slug) && existsSync(chapterPage(ctx.root, slug));
  if (!isLesson) await findKata(ctx, slug);
  if (!isLesson && section !== undefined) throw noSection(section, "only a lesson has sections");
  const markdown = isLesson
    ? lessonMarkdown(ctx, slug, section)
    : await statementMarkdown(ctx, slug, args);
  if (html === true) (await import("./open-page.ts")).openText(ctx, slug, markdown);
  else if (raw === true) ctx.stdout.write(withoutControls(markdown));
  else ctx.stdout.write(isLesson ? lessonText(markdown, slug, ctx) : renderMarkdown(markdown, ctx));
  if (isLesson)
    addMilestone(
      findWorkspace(ctx.cwd),
      `read ${slug}${section === undefined ? "" : `/${section}`}`,
    );
  return EXIT.ok;
}

function lessonMarkdown({ root }: CliContext, name: string, word: string | undefined): string {
  const lesson = readLesson(root, name);
  const part = word === undefined ? lesson : findSection(lesson, word);
  if (part !== undefined) return part.markdown;
  throw noSection(
    word ?? "",
    `use a word of one of these headings: ${sectionsOf(lesson)
      .map(({ title }) => title)
      .join("; ")}`,
  );
}

function noSection(word: string, why: string): KataError {
  return new KataError("bad-option", {
    option: "the section",
    value: `"${word}"`,
    why,
    command: "show",
  });
}

async function statementMarkdown(
  ctx: CliContext,
  slug: string,
  { raw, rules, allLevels }: ArgsOf<typeof SHOW>,
): Promise<string> {
  const { paths } = await findKata(ctx, slug);
  const markdown = readFileSync(paths.statement, "utf8");
  if (raw === true) return markdown;
  if (allLevels !== true && readLevels(paths).length > 0) {
    const { shownLevels } =
      await import("../../../../../graders/records/attempts/levels/shown-levels.ts");
    const shown = shownLevels(ctx, { slug, paths });
    if (shown !== undefined) return shown;
  }
  const statement = fullStatement(markdown, slug);
  return rules === true ? rulesOf(statement) : `${taskOf(statement)}Stuck? \`kata hint ${slug}\`\n`;
}
