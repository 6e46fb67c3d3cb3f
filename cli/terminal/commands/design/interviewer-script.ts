import type { MarkdownRequest } from "../../../../graders/designs/index.ts";
import { requireOneOf } from "../../../../graders/model/index.ts";
import { DEFAULT_MINUTES } from "../../../../graders/records/index.ts";
import { LENGTHS, LEVELS } from "../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../context.ts";
import { guideMarkdown } from "../../../ui/guide/guide-markdown.ts";
import { guidePage } from "../../../workspace/rounds/design/friend/guide-page.ts";
import { openGuide } from "../../../workspace/rounds/design/friend/open-guide.ts";

interface Options {
  readonly level?: string;
  readonly minutes?: number;
  readonly seed?: number;
}

/** The interviewer's guide, as a script to print or as the friend's page. @throws KataError `bad-option` */
export async function interviewerScript(
  ctx: CliContext,
  format: "md" | "html",
  { variant: { system, overrides }, prefix }: Pick<MarkdownRequest, "variant" | "prefix">,
  { level = "senior", minutes = DEFAULT_MINUTES.design, seed = 0 }: Options,
): Promise<string> {
  const terms = {
    system: system.slug,
    version: system.version,
    level: requireOneOf("worksheet", "--level", level, LEVELS),
    minutes: requireOneOf("worksheet", "--minutes", minutes, LENGTHS),
    seed,
    overrides,
  };
  const data = await openGuide(ctx, terms, { role: "interviewer", prefix });
  return format === "md" ? guideMarkdown(data.guide) : guidePage(data);
}
